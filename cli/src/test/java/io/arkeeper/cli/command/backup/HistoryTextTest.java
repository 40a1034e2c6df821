package io.arkeeper.cli.command.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.operation.history.PathHistory;
import io.arkeeper.cli.operation.top.Client;
import io.arkeeper.core.history.DeletionCause;
import io.arkeeper.core.history.Gap;
import io.arkeeper.core.history.Incident;
import io.arkeeper.core.history.ListedIncident;
import io.arkeeper.core.history.Operation;
import io.arkeeper.core.history.PastContent;
import io.arkeeper.core.history.PastDifference;
import io.arkeeper.core.history.PastZnode;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.history.RecordedClient;
import io.arkeeper.core.history.RestorePoint;
import io.arkeeper.core.history.UndoEffect;
import io.arkeeper.core.history.UndoOffer;
import io.arkeeper.core.history.ZnodeChange;
import io.arkeeper.core.history.ZnodeChanges;
import io.arkeeper.core.json.Tree;
import io.arkeeper.testing.JsonFields;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HistoryTextTest {
    private static final Position FIRST = new Position(0x100000001L, Instant.EPOCH);
    private static final Position LAST = new Position(0x100000009L, Instant.EPOCH.plusSeconds(9));
    private static final Gap GAP =
            new Gap(Gap.Kind.MISSING, Optional.of(FIRST), Optional.of(LAST), "a file is missing");
    private static final ZnodeChange CHANGE = new ZnodeChange(
            "/a",
            LAST,
            1,
            Operation.DELETE,
            Optional.of(DeletionCause.SESSION_EXPIRED),
            Optional.of("ttl"),
            Optional.of(1),
            Optional.of("world:anyone:r"),
            new ZnodeChange.Author(
                    -1, Optional.of(new RecordedClient("10.0.0.1", Optional.of("digest:\u001b[2J"))), Instant.EPOCH),
            0x100000008L,
            Optional.of(new ZnodeChange.Undo(0x100000005L, 2)));
    private static final Client CLIENT = new Client(
            "10.0.0.1",
            Optional.of("digest:\u001b[2J"),
            Optional.of("solr"),
            Optional.of("search"),
            Optional.of("solr-0"),
            Optional.of("StatefulSet/solr"),
            true);

    private static final ZnodeChange.Author AUTHOR = CHANGE.author();
    private static final Incident EARLIER = new Incident(
            new RestorePoint("/a/it's", 1, 0x100000001L), true, 1, FIRST, FIRST, 1, List.of(AUTHOR), false);
    private static final ListedIncident EMPTIED = new ListedIncident(
            new Incident(new RestorePoint("/a", 1, 0x100000002L), false, 40, FIRST, LAST, 2, List.of(AUTHOR), true),
            List.of(1, 2),
            38,
            Optional.of(new UndoOffer(
                    Optional.of(LAST),
                    Stream.of(UndoEffect.Kind.values())
                            .map(kind -> new UndoEffect(kind, 2, List.of("/a/" + kind)))
                            .toList(),
                    List.of(EARLIER),
                    1)));

    private static PathHistory history(List<Gap> gaps, PathHistory.Entry... entries) {
        return history(gaps, Optional.empty(), entries);
    }

    private static PathHistory history(
            List<Gap> gaps, Optional<ListedIncident> incident, PathHistory.Entry... entries) {
        return new PathHistory(
                new ZnodeChanges(
                        "/a",
                        FIRST,
                        LAST,
                        incident.map(List::of),
                        Stream.of(entries).map(PathHistory.Entry::change).toList(),
                        incident.map(ListedIncident::omitted).orElse(0L),
                        gaps,
                        8,
                        1),
                List.of(entries),
                incident.stream()
                        .map(listed -> new PathHistory.IncidentEntry(
                                listed, List.of(Optional.of(CLIENT)), "undo all", Optional.of("undo a part")))
                        .toList(),
                Optional.empty());
    }

    private static PathHistory.Entry entry(Operation operation, String path) {
        return new PathHistory.Entry(
                new ZnodeChange(
                        path,
                        LAST,
                        1,
                        operation,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        AUTHOR,
                        CHANGE.before(),
                        Optional.of(new ZnodeChange.Undo(CHANGE.before(), 0))),
                Optional.empty(),
                Optional.of("undo " + path));
    }

    private static String text(PathHistory history) {
        return HistoryText.of(history, (_, _) -> new UndoOffer(Optional.empty(), List.of(), List.of(), 0));
    }

    private static String emptiedAndThenWritten(String path) {
        return text(history(
                List.of(),
                Optional.of(EMPTIED),
                entry(Operation.SET_DATA, path),
                entry(Operation.DELETE, "/a/y"),
                entry(Operation.DELETE, "/a/x")));
    }

    private static PastContent content(byte... data) {
        return new PastContent(
                "/a",
                LAST,
                Optional.of(new PastZnode(Base64.getEncoder().encodeToString(data), "world:anyone:r", "persistent")),
                Optional.empty());
    }

    @Test
    void noChangesIsSaidPlainlyOnlyWithoutAGap() {
        assertThat(text(history(List.of()))).startsWith("No changes of /a.").contains("to " + LAST);
        assertThat(text(history(List.of(GAP))))
                .startsWith("No changes of /a in the parts that could be read.")
                .contains("are not known: a file is missing.");
    }

    @Test
    void aClientIsNamedOrNotRecorded_andItsTextIsNotObeyed() {
        assertThat(text(history(
                        List.of(),
                        new PathHistory.Entry(CHANGE, Optional.of(CLIENT), Optional.empty()),
                        new PathHistory.Entry(CHANGE, Optional.empty(), Optional.empty()))))
                .contains(
                        "search/solr-0 (StatefulSet/solr)? as digest:?[2J [application solr]",
                        "not recorded",
                        "0xffffffffffffffff")
                .doesNotContain("\u001b");
    }

    @Test
    void aCommandIsNeverPrintedWithReplacedCharacters() {
        assertThat(text(history(
                        List.of(),
                        new PathHistory.Entry(
                                CHANGE,
                                Optional.empty(),
                                Optional.of("arkeeper restore --path '/a" + Character.toString(0x200b) + "'")))))
                .contains("-o json")
                .doesNotContain("arkeeper restore");
    }

    @Test
    void anIncidentIsOneRow_andItsCommandComesFirstWithAllItsEffects() {
        assertThat(emptiedAndThenWritten("/a")).isEqualTo("""
                        TIME                      ZXID         OPERATION                 PATH  UNDO AT      SESSION             CLIENT
                        1970-01-01T00:00:09.000Z  0x100000009  setData                   /a    0x100000008  0xffffffffffffffff  not recorded
                        1970-01-01T00:00:09.000Z  0x100000009  delete (40 znodes below)  /a    0x100000002  2 sessions          search/solr-0 (StatefulSet/solr)? as digest:?[2J [application solr]

                        Read 8 transactions from 1970-01-01T00:00:00Z (0x100000001) to 1970-01-01T00:00:09Z (0x100000009).

                        search/solr-0 (StatefulSet/solr)? as digest:?[2J [application solr] (2 sessions) deleted 40 znodes below /a, from 1970-01-01T00:00:00Z to 1970-01-01T00:00:09Z.
                        The command below gives /a its state of 0x100000002, just before that.
                        - It brings back 2 znodes: /a/RESTORED and 1 more
                        - It takes back later creations, and deletes 2 znodes: /a/REMOVED and 1 more
                        - It takes back later changes of the data, ACL or mode of 2 znodes: /a/REVERTED and 1 more
                        - It leaves out what was written during the deletion, which `history --at` shows, to 2 znodes: /a/INTERIM and 1 more
                        - It leaves out 2 ephemeral nodes, which only clients can create again: /a/EPHEMERAL and 1 more
                        - It leaves out 2 znodes, until the ephemeral nodes in their place are gone: /a/BLOCKED and 1 more
                        - It keeps later ephemeral nodes and their parents, 2 znodes: /a/KEPT and 1 more
                        - It leaves out any deletions before that moment: the backup's log begins shortly before it.
                        - It leaves out 1 other deletion. To undo one, run it with these options:
                            /a/it's, at 1970-01-01T00:00:00Z: --path '/a/it'\\''s' --at 0x100000001
                        To undo the deletion, run:
                          undo all
                        To bring back only /a, run:
                          undo a part
                        """);
    }

    @Test
    void aNewerChangeElsewhereHasItsCommandAfterTheIncidents() {
        assertThat(emptiedAndThenWritten("/ab")).containsSubsequence("undo all", "undo /ab");
    }

    @Test
    void theUndoOfAChangeNamesItsFurtherEffects_orSaysThatItMayHaveSome() {
        PathHistory history = history(List.of(), entry(Operation.SET_DATA, "/a"));
        List<UndoEffect> effects = List.of(new UndoEffect(UndoEffect.Kind.REMOVED, 1, List.of("/a/order")));

        assertThat(HistoryText.of(history, (_, _) -> new UndoOffer(Optional.of(LAST), effects, List.of(), 0)))
                .endsWith("""
                        The command below gives /a and all below it their state of 0x100000008.
                        - It takes back later creations, and deletes 1 znode: /a/order
                        To undo the change 0x100000009 of /a and all later changes there, run:
                          undo /a
                        """);
        assertThat(text(history)).contains("and deletes later znodes");
    }

    @Test
    void aBackupThatIsBehindIsSaidBeforeTheContent() {
        assertThat(HistoryText.of(behind())).startsWith("The backup is behind. Changes between");
        assertThat(HistoryText.of(new PastDifference(content(), behind(), List.of(), 0)))
                .startsWith("The backup is behind.")
                .contains("is the same");
    }

    private static PastContent behind() {
        return new PastContent("/a", LAST, content().znode(), Optional.of(GAP));
    }

    @Test
    void textIsShownAsText_andOtherDataInHexadecimal() {
        assertThat(HistoryText.of(content("配置\nb".getBytes(UTF_8)))).endsWith("\n配置\nb\n");
        assertThat(HistoryText.of(content((byte) 0x1b, (byte) 'c'))).endsWith("\n00000000  1b 63\n");
    }

    @Test
    void theJsonHasTheDocumentedFields() {
        PastDifference difference =
                new PastDifference(content(), behind(), List.of(new PastDifference.Entry("/a", Operation.SET_ACL)), 0);

        assertThat(JsonFields.of(history(
                                List.of(GAP),
                                Optional.of(EMPTIED),
                                new PathHistory.Entry(CHANGE, Optional.of(CLIENT), Optional.of("undo")))
                        .toMap()))
                .isEqualTo(JsonFields.documented("history"));
        assertThat(JsonFields.of(behind().toMap())).isEqualTo(JsonFields.documented("history --at"));
        assertThat(JsonFields.of(difference.toMap())).isEqualTo(JsonFields.documented("history --diff"));
        assertThat(Tree.of("a change", CHANGE.toMap()).as(ZnodeChange.class)).isEqualTo(CHANGE);
        ZnodeChanges read = history(List.of(), Optional.of(EMPTIED)).read();
        assertThat(Tree.of("the changes", read.toMap()).as(ZnodeChanges.class)).isEqualTo(read);
    }
}
