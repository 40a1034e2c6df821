package io.arkeeper.member.backup.program;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.backup.PathDifference;
import io.arkeeper.core.backup.PathDifferences;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.storage.FuzzyTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.cli.DelQuotaCommand;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;

/** What {@code restore --path} accepts as its source, and what it shows and warns of before it writes. */
final class PathDialogueIT extends PathRestoreFixture {

    @Test
    void differencesComeInParts_andOnlyADryRunListsAll() throws Exception {
        create("/many");
        long moment = mark();
        client.multi(IntStream.range(0, 1001)
                .mapToObj(number -> creation("/many/" + number, CreateMode.PERSISTENT))
                .toList());

        List<PathDifferences> all = differences(restore("/many", moment, Map.of("dryRun", true), () -> ""));
        List<PathDifferences> first = differences(restore("/many", moment, Map.of(), () -> ""));

        assertThat(all).extracting(PathDifferences::omitted).containsExactly(0, 0);
        assertThat(all.stream().flatMap(part -> part.listed().stream()))
                .hasSize(1001)
                .contains(new PathDifference(PathDifference.Kind.DELETE, "/many/7", "delete /many/7"));
        assertThat(first)
                .containsExactly(new PathDifferences(all.getFirst().listed().subList(0, 50), 951));
        assertThat(client.getChildren("/many", false)).isEmpty();
    }

    private static List<PathDifferences> differences(String lines) throws IOException {
        List<PathDifferences> parts = new ArrayList<>();
        for (ProgramLine line :
                lines.lines().flatMap(text -> ProgramLine.parse(text).stream()).toList()) {
            if (line.kind() == ProgramLine.Kind.DIFFERENCES) {
                parts.add(Tree.strict(JSON.std.mapFrom(line.text())).as(PathDifferences.class));
            }
        }
        return parts;
    }

    @Test
    void anAclOrQuotaThatIsInNoBackup_isALoss() throws Exception {
        create("/loss", "/loss/saved", "/loss/acl", "/loss/quota");
        long moment = mark();
        create("/loss/deleted");
        client.setACL("/loss/saved", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        mark();
        String copy = copyOfBackup("behind");
        client.setACL("/loss/acl", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        client.setACL("/loss/deleted", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        setQuota("/loss/quota", 3);
        Map<String, Object> behind = new TreeMap<>(Map.of("from", copy, "present", present(), "settings", Map.of()));

        assertThat(restore("/loss/acl", moment, behind, () -> ""))
                .containsPattern("REFUSED .* the only copy of /loss/acl would");
        assertThat(restore("/loss/quota", moment, behind, () -> ""))
                .containsPattern("REFUSED .*/loss/quota/zookeeper_limits");
        assertThat(restore("/loss/saved", moment, behind, () -> "")).contains("RESULT");
        assertThat(client.getACL("/loss/acl", null)).isEqualTo(ZooDefs.Ids.READ_ACL_UNSAFE);
        DelQuotaCommand.delQuota(client, "/loss/quota", null);
        behind.put("acceptLoss", true);
        assertThat(restore("/loss", moment, behind, () -> ""))
                .containsPattern("LOST: .* the only copy of /loss/deleted, /loss/acl would")
                .contains("RESULT");
    }

    @Test
    void usersOfAclsThatTheEnsembleLacks_areNamedBeforeTheQuestion() throws Exception {
        create("/users");
        List<ACL> acl = new ArrayList<>(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        Stream.of("solr", "app", "kafka").forEach(user -> acl.add(new ACL(ZooDefs.Perms.ALL, new Id("sasl", user))));
        client.create("/users/a", null, acl, CreateMode.PERSISTENT);
        long moment = mark();
        client.delete("/users/a", -1);
        String warning = "Warning: the restored ACLs name users that this ensemble lacks: sasl:kafka, sasl:solr.";

        assertThat(restore("/users", moment)).containsSubsequence(warning, "CONFIRM", "RESULT");
        assertThat(restore("/", moment, Map.of("task", "prepare", "epoch", 1), () -> ""))
                .contains(warning, "RESULT");
    }

    @Test
    void znodesWhoseAclWasLost_areNamedBeforeTheQuestion() throws Exception {
        create("/lost", "/lost/a", "/lost/b");
        client.setACL("/lost/a", new ArrayList<>(FuzzyTree.LOST_ACL), -1);
        long moment = mark();
        client.delete("/lost/a", -1);
        String warning = "Warning: /lost/a will permit nothing, because a snapshot lacked the ACL; set it afterwards";

        assertThat(restore("/lost/b", moment)).doesNotContain("Warning");
        assertThat(restore("/lost", moment)).containsSubsequence(warning, "CONFIRM", "RESULT");
        assertThat(restore("/", moment, Map.of("task", "prepare", "epoch", 1), () -> ""))
                .contains(warning, "RESULT");
    }

    @Test
    void fromMayNameTheFolderV1_orATargetOfThatName() throws Exception {
        create("/from");
        long moment = mark();
        Path named = Files.createSymbolicLink(
                Files.createDirectory(root.resolve("other")).resolve("v1"), root.resolve("target"));
        for (Path from : List.of(root.resolve("target/v1"), named)) {
            client.delete("/from", -1);
            assertThat(restore("/from", moment, Map.of("from", "file://" + from), () -> ""))
                    .contains("create /from", "RESULT");
        }
    }
}
