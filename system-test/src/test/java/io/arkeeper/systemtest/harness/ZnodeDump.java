package io.arkeeper.systemtest.harness;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.AsyncCallback.DataCallback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * The znodes of one server by their paths. It leaves out {@code /zookeeper}, and ephemeral znodes, whose sessions may expire
 * between two dumps.
 */
public record ZnodeDump(SortedMap<String, Znode> znodes) {

    private static final int MAX_DIFFERENCES = 10;

    /** @param data a hash code */
    public record Znode(int data, int version, List<ACL> acl) {}

    private record Answer(int code, String path, int data, Stat stat, List<ACL> acl) {}

    /** Waits until the server serves. No client may write meanwhile. */
    public static ZnodeDump of(String server) {
        return await(server + " serves")
                .atMost(TestEnsemble.DEADLINE)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(KeeperException.class)
                .until(() -> read(server), _ -> true);
    }

    /** Empty if the server does not serve, or stops meanwhile. Other errors can mean wrong data, and are thrown. */
    public static Optional<ZnodeDump> ifServing(String server) throws Exception {
        try {
            return Optional.of(read(server));
        } catch (KeeperException.ConnectionLossException | KeeperException.SessionExpiredException _) {
            return Optional.empty();
        }
    }

    private static ZnodeDump read(String server) throws Exception {
        SortedMap<String, Znode> znodes = new TreeMap<>();
        try (ZooKeeper client = TestEnsemble.connect(server)) {
            client.sync("/");
            addChildren(client, "/", znodes);
        }
        return new ZnodeDump(znodes);
    }

    /** It asks for all children before it awaits an answer, because round trips would take most of the time. */
    private static void addChildren(ZooKeeper client, String parent, SortedMap<String, Znode> znodes) throws Exception {
        List<CompletableFuture<Answer>> answers = client.getChildren(parent, false).stream()
                .map(name -> (parent.equals("/") ? "" : parent) + "/" + name)
                .filter(path -> !path.equals("/zookeeper"))
                .map(path -> ask(client, path))
                .toList();
        for (CompletableFuture<Answer> each : answers) {
            Answer answer = each.get();
            if (answer.code() != Code.OK.intValue()) {
                throw KeeperException.create(Code.get(answer.code()), answer.path());
            }
            if (answer.stat().getEphemeralOwner() == 0) {
                znodes.put(answer.path(), new Znode(answer.data(), answer.stat().getVersion(), answer.acl()));
            }
            if (answer.stat().getNumChildren() > 0) {
                addChildren(client, answer.path(), znodes);
            }
        }
    }

    private static CompletableFuture<Answer> ask(ZooKeeper client, String path) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        DataCallback thenAcl = (code, _, _, data, stat) -> client.getACL(
                path,
                null,
                (aclCode, _, _, acl, _) ->
                        answer.complete(new Answer(code == 0 ? aclCode : code, path, Arrays.hashCode(data), stat, acl)),
                null);
        client.getData(path, false, thenAcl, null);
        return answer;
    }

    /** With one more znode, which is persistent, empty and open to all. */
    public ZnodeDump with(String path) {
        SortedMap<String, Znode> more = new TreeMap<>(znodes);
        more.put(path, new Znode(Arrays.hashCode(new byte[0]), 0, Ids.OPEN_ACL_UNSAFE));
        return new ZnodeDump(more);
    }

    /** The first few, because an assertion would print thousands of znodes. */
    public List<String> differencesFrom(ZnodeDump expected) {
        TreeSet<String> paths = new TreeSet<>(znodes.keySet());
        paths.addAll(expected.znodes.keySet());
        return paths.stream()
                .filter(path -> !describe(path).equals(expected.describe(path)))
                .limit(MAX_DIFFERENCES)
                .map(path -> "%s is %s, expected %s".formatted(path, describe(path), expected.describe(path)))
                .toList();
    }

    private String describe(String path) {
        return znodes.containsKey(path) ? znodes.get(path).toString() : "absent";
    }
}
