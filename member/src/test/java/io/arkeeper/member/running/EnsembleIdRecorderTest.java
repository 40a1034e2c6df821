package io.arkeeper.member.running;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.CurrentStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EnsembleIdRecorderTest {

    private static final MemberIdentity SELF = new MemberIdentity("prod", "zk", 0);
    private static final MemberId OTHER = MemberId.ofOrdinal(2);
    private static final EnsembleId LEADERS = new EnsembleId("00000000000000f1");
    private static final EnsembleId OWN = new EnsembleId("00000000000000f2");

    @TempDir
    private Path volume;

    private final CurrentStatus status = new CurrentStatus();
    private final List<MemberId> asked = new ArrayList<>();
    private final Deque<PeerStatement> answers = new ArrayDeque<>();
    private Optional<MemberId> leader = Optional.of(OTHER);
    private Optional<EnsembleId> asLeader = Optional.empty();
    private boolean serving = true;
    private MemberDisk disk;

    @BeforeEach
    void open() {
        disk = MemberDisk.open(volume, Optional.empty());
        disk.prepare();
    }

    @AfterEach
    void close() {
        disk.close();
    }

    private EnsembleIdRecorder notes(boolean hadData) {
        return new EnsembleIdRecorder(
                SELF,
                disk.entry(),
                hadData,
                status,
                id -> {
                    asked.add(id);
                    return answers.pop();
                },
                () -> asLeader);
    }

    private Optional<ServerView> server() {
        EnsembleConfig config = EnsembleConfig.of(0, List.of());
        OptionalLong none = OptionalLong.empty();
        return Optional.of(
                new ServerView(ServerRole.FOLLOWER, leader, serving, none, none, config, Optional.empty(), 0, 0, none));
    }

    private static PeerStatement belongsTo(EnsembleId ensemble) {
        return new Answered(DiskContent.DATA, 3, Optional.empty(), true, Optional.of(ensemble));
    }

    private Map<String, Object> written() throws IOException {
        return JSON.std.mapFrom(Files.readString(volume.resolve("member.json")));
    }

    private boolean nothingIsWritten() {
        return !Files.exists(volume.resolve("member.json"));
    }

    private void knows(EnsembleId ensemble) {
        status.update(now -> now.belongingTo(ensemble));
    }

    @Test
    void aMemberIsRecordedOnceItServes() throws IOException {
        disk.entry().beginJoining(SELF, EnsembleConfig.of(0, List.of()), Optional.of(LEADERS));
        assertThat(written()).containsEntry("phase", "joining");

        notes(false).serves();

        assertThat(written()).containsEntry("phase", "member").containsEntry("ensemble", LEADERS.value());
        assertThat(status.get().content()).hasValue(DiskContent.DATA);
    }

    @Test
    void aSyncedMemberBelongsToTheEnsembleOfItsLeader_whateverItKnewBefore() throws IOException {
        knows(OWN);
        answers.add(belongsTo(LEADERS));

        notes(false).confirm(this::server);

        assertThat(asked).containsExactly(OTHER);
        assertThat(written()).containsEntry("phase", "member").containsEntry("ensemble", LEADERS.value());
        assertThat(status.get().ensemble()).hasValue(LEADERS);
    }

    @Test
    void dataWithoutAnIdentityTakeTheLeaders() throws IOException {
        answers.add(belongsTo(LEADERS));

        notes(true).confirm(this::server);

        assertThat(written()).containsEntry("ensemble", LEADERS.value());
    }

    @Test
    void dataOfOneEnsembleAreNeverCalledAnothers() {
        knows(OWN);
        answers.add(belongsTo(LEADERS));

        notes(true).confirm(this::server);

        assertThat(nothingIsWritten()).isTrue();
        assertThat(status.get().ensemble()).hasValue(OWN);
    }

    @Test
    void aLeaderAsksNoOtherMember() {
        leader = Optional.of(SELF.id());

        notes(false).confirm(this::server);

        assertThat(asked).isEmpty();
        assertThat(nothingIsWritten()).isTrue();
    }

    /** As in a rolling upgrade, where the leader is of version 0.1.0 at first. */
    @Test
    void aLeaderWithoutAnIdentityIsAskedAgain() throws IOException {
        EnsembleIdRecorder notes = notes(true);
        answers.add(new Answered(DiskContent.DATA, 3, Optional.empty(), true, Optional.empty()));
        answers.add(belongsTo(LEADERS));

        notes.confirm(this::server);
        notes.confirm(this::server);

        assertThat(written()).containsEntry("ensemble", LEADERS.value());
    }

    @Test
    void aLeaderLooksForAnIdentityUntilItHasOne() throws IOException {
        leader = Optional.of(SELF.id());
        EnsembleIdRecorder notes = notes(true);
        notes.serves();
        notes.confirm(this::server);
        asLeader = Optional.of(OWN);

        notes.confirm(this::server);

        assertThat(written()).containsEntry("ensemble", OWN.value());
        assertThat(status.get().ensemble()).hasValue(OWN);
    }

    @Test
    void asksNoMemberBeforeItServes() {
        serving = false;
        EnsembleIdRecorder notes = notes(false);

        notes.confirm(this::server);
        assertThat(asked).isEmpty();

        serving = true;
        answers.add(belongsTo(LEADERS));
        notes.confirm(this::server);
        assertThat(asked).containsExactly(OTHER);
    }

    @Test
    void aLeaderThatIsSilentIsAskedAgain_andOneThatSpokeIsNot() throws IOException {
        EnsembleIdRecorder notes = notes(false);
        answers.add(new Silent("no answer"));
        answers.add(belongsTo(LEADERS));

        notes.confirm(this::server);
        assertThat(nothingIsWritten()).isTrue();
        notes.confirm(this::server);
        notes.confirm(this::server);

        assertThat(asked).containsExactly(OTHER, OTHER);
        assertThat(written()).containsEntry("ensemble", LEADERS.value());
    }

    @Test
    void whatAFormerLeaderSaidOfItselfIsNotTheWordOfTheOneThatLeadsNow() {
        EnsembleIdRecorder notes = new EnsembleIdRecorder(
                SELF,
                disk.entry(),
                false,
                status,
                id -> {
                    leader = Optional.of(MemberId.ofOrdinal(1));
                    return belongsTo(LEADERS);
                },
                Optional::empty);

        notes.confirm(this::server);

        assertThat(nothingIsWritten()).isTrue();
        assertThat(status.get().ensemble()).isEmpty();
    }
}
