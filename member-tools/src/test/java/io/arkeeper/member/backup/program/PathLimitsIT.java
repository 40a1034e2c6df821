package io.arkeeper.member.backup.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.junit.jupiter.api.Test;

/** What keeps {@code restore --path} from a full result: the size of requests, ephemeral nodes, and clients that write meanwhile. */
final class PathLimitsIT extends PathRestoreFixture {

    @Test
    void whatAClientChangesElsewhereBeforeTheAnswer_isFoundAfterwards() throws Exception {
        create("/proof", "/proof/deleted", "/proof/later");
        long moment = mark();
        client.delete("/proof/deleted", -1);

        assertThat(restore("/proof", moment, Map.of(), () -> {
                    client.delete("/proof/later", -1);
                    return "";
                }))
                .contains("still to do: create /proof/later", "FAILED");
        assertThat(restore("/proof", moment, Map.of(), () -> {
                    create("/proof/new");
                    return "";
                }))
                .contains("/proof/new is not in the backup, but stays", "RESULT");
    }

    @Test
    void dataThatOnlySetDataCanCarry_areRestored() throws Exception {
        create("/full", "/full/a", "/full/b");
        byte[] data = new byte[LIMIT - 20 - "/full/a".length()];
        new Random(SEED).nextBytes(data);
        client.setData("/full/a", data, -1);
        long moment = mark();
        ZKUtil.deleteRecursive(client, "/full");

        assertThat(restore("/full", moment)).contains("RESULT");
        assertThat(client.exists("/full/a", false).getDataLength()).isEqualTo(data.length);
        assertThat(client.getChildren("/full", false)).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void dataAboveTheLimitAreNamedBeforeTheQuestion_andTheRestIsRestored() throws Exception {
        create("/big", "/big/changed", "/big/leaf", "/big/parent", "/big/parent/child", "/big/z");
        for (String name : List.of("changed", "leaf", "parent")) {
            client.setData("/big/" + name, new byte[70_000], -1);
        }
        long moment = mark();
        ZKUtil.deleteRecursive(client, "/big");
        create("/big", "/big/changed");

        assertThat(restore("/big", moment, Map.of("requestBytes", 65_536), () -> ""))
                .containsSubsequence(
                        "cannot create /big/leaf: ",
                        "cannot set the data of /big/parent: the request has 70031 bytes, and limits.requestBytes is 65536",
                        "cannot set the data of /big/changed: ",
                        "CONFIRM",
                        "FAILED");
        assertThat(SeenZnode.below("/big", client))
                .containsOnlyKeys("/big", "/big/changed", "/big/parent", "/big/parent/child", "/big/z");

        assertThat(restore("/big", moment)).contains("RESULT {\"changes\":3}");
    }

    @Test
    void aZnodeThatIsEphemeralNow_isNamed_andIsNoSuccess() throws Exception {
        create("/now", "/now/a", "/now/a/child", "/now/b");
        long moment = mark();
        ZKUtil.deleteRecursive(client, "/now");
        create("/now");
        client.multi(List.of(creation("/now/a", CreateMode.EPHEMERAL)));
        String named = "cannot restore /now/a or anything below it: it is an ephemeral node now";

        assertThat(restore("/now/a/child", moment)).contains(named, "FAILED").doesNotContain("CONFIRM");
        assertThat(restore("/now", moment, Map.of("dryRun", true), () -> "")).contains(named, "FAILED");
        assertThat(client.getChildren("/now", false)).containsExactly("a");
        assertThat(restore("/now", moment)).contains(named, "FAILED");
        assertThat(client.getChildren("/now", false)).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void ephemeralNodesStay_andSoDoesWhatAClientWritesBeforeTheAnswer() throws Exception {
        create("/kept", "/kept/large");
        client.setData("/kept/large", new byte[LIMIT - 40], -1);
        long moment = mark();
        client.delete("/kept/large", -1);
        create("/kept/locks", "/kept/queue");
        issue("/kept/queue", 1);
        client.multi(List.of(creation("/kept/locks/held", CreateMode.EPHEMERAL)));
        client.setData("/kept", new byte[] {1}, -1);

        assertThat(restore("/kept", moment, Map.of(), () -> {
                    create("/kept/large");
                    return client.setData("/kept", new byte[] {2}, -1);
                }))
                .contains(
                        "/kept/locks is not in the backup, but stays",
                        "the sequence counter of /kept/queue goes with it",
                        "cannot set the data of /kept: BADVERSION",
                        "FAILED");
        assertThat(client.getData("/kept", false, null)).containsExactly(2);
        assertThat(client.exists("/kept/large", false).getDataLength()).isZero();
        assertThat(client.getChildren("/kept/locks", false)).containsExactly("held");
    }
}
