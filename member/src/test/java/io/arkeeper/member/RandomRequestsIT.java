package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.application.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

/**
 * No sequence of stock requests lets a client read or change the znodes of another application. Each client writes its own
 * name as data. {@code -Dseed=N} chooses other sequences.
 */
final class RandomRequestsIT extends MemberWithApplications {

    private static final int STEPS = 4000;
    private static final Map<String, String> OWNERS =
            Map.of("/kafka", "kafka", "/apps/solr", "solr", "/apps/rpc/services", "dubbo", "/dubbo", "dubbo");
    private static final List<String> TOPS = List.of(
            "/kafka",
            "/apps/solr",
            "/apps/rpc/services",
            "/dubbo",
            "/apps",
            "/apps/rpc",
            "/apps/solr2",
            "/free",
            "/zookeeper/quota/kafka");

    private final Random random = new Random(Long.getLong("seed", 64));
    private final Map<String, Integer> successes = new TreeMap<>();

    private record Actor(String name, ZooKeeper client, List<String> events) {

        boolean mayRead(String znode) {
            return ownerOf(znode)
                    .map(owner -> owner.equals(name) || (name.equals("monitor") && owner.equals("solr")))
                    .orElse(true);
        }

        boolean mayChange(String znode) {
            return !name.equals("monitor") && ownerOf(znode).orElse("anonymous").equals(name);
        }
    }

    private static Optional<String> ownerOf(String znode) {
        return OWNERS.keySet().stream()
                .filter(root -> Application.covers(root, znode))
                .map(OWNERS::get)
                .findAny();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String path() {
        return random.nextInt(20) == 0 ? "/" : any(TOPS) + any(List.of("", "", "/a", "/a", "/b", "/a/b"));
    }

    private List<ACL> acl() {
        return random.nextInt(6) > 0
                ? OPEN_ACL_UNSAFE
                : any(List.of(
                        new ArrayList<>(List.of(
                                new ACL(Perms.ALL, new Id("sasl", any(List.of("kafka", "solr", "dubbo", "monitor")))),
                                new ACL(Perms.ADMIN, Ids.ANYONE_ID_UNSAFE))),
                        new ArrayList<>(List.of(new ACL(Perms.READ | Perms.ADMIN, Ids.ANYONE_ID_UNSAFE)))));
    }

    private Op change(Actor actor) {
        byte[] data = actor.name().getBytes(UTF_8);
        return switch (random.nextInt(4)) {
            case 0 -> Op.delete(path(), -1);
            case 1 -> Op.setData(path(), data, -1);
            case 2 -> Op.create(path(), data, acl(), any(List.of(PERSISTENT, PERSISTENT, EPHEMERAL)));
            default -> Op.create(path(), data, acl(), random.nextInt(20) == 0 ? PERSISTENT_SEQUENTIAL : PERSISTENT);
        };
    }

    private String read(Actor actor, String path) throws KeeperException, InterruptedException {
        ZooKeeper client = actor.client();
        Watcher watcher = event -> Optional.ofNullable(event.getPath()).ifPresent(actor.events()::add);
        int kind = random.nextInt(8);
        Object answer = switch (kind) {
            case 0 -> Optional.ofNullable(client.exists(path, watcher)); // "missing" is an answer too
            case 1 -> client.getData(path, watcher, new Stat());
            case 2 -> client.getChildren(path, watcher);
            case 3 -> client.getACL(path, new Stat());
            case 4 -> client.getAllChildrenNumber(path);
            case 5 -> client.multi(List.of(Op.getData(path), Op.getChildren(path)));
            case 6 -> client.multi(List.of(Op.check(path, -1)));
            default -> {
                client.addWatch(path, watcher, any(List.of(AddWatchMode.values())));
                yield path;
            }
        };
        assertThat(actor.mayRead(path))
                .as("%s got %s of %s", actor.name(), answer, path)
                .isTrue();
        return "read " + kind;
    }

    private void step(Actor actor) throws InterruptedException {
        String path = path();
        try {
            String done = switch (random.nextInt(5)) {
                case 0, 1 -> read(actor, path);
                case 2 -> {
                    actor.client().setACL(path, acl(), -1);
                    assertThat(actor.mayChange(path))
                            .as("%s set the ACL of %s", actor.name(), path)
                            .isTrue();
                    yield "setACL";
                }
                default -> write(actor);
            };
            successes.merge(done, 1, Integer::sum);
        } catch (KeeperException e) {
            assertThat(e.code()).isNotIn(Code.CONNECTIONLOSS, Code.SESSIONEXPIRED);
        }
    }

    private String write(Actor actor) throws KeeperException, InterruptedException {
        List<Op> changes = random.nextInt(4) == 0 ? List.of(change(actor), change(actor)) : List.of(change(actor));
        List<OpResult> results = actor.client().multi(changes);
        for (int i = 0; i < changes.size(); i++) {
            String changed = results.get(i) instanceof OpResult.CreateResult created
                    ? created.getPath()
                    : changes.get(i).getPath();
            assertThat(actor.mayChange(changed))
                    .as("%s changed %s", actor.name(), changed)
                    .isTrue();
        }
        return results.getFirst().getClass().getSimpleName();
    }

    private static void requireOwnData(ZooKeeper superuser, String path) throws KeeperException, InterruptedException {
        assertThat(new String(superuser.getData(path, false, null), UTF_8))
                .as(path)
                .isIn("", ownerOf(path).orElse("anonymous"));
        for (String child : superuser.getChildren(path, false)) {
            requireOwnData(superuser, path + "/" + child);
        }
    }

    @Test
    void noSequenceCrossesToAnotherApplication() throws Exception {
        start(
                false,
                KAFKA,
                "{'name':'solr','path':'/apps/solr','readers':['monitor'],'readersIgnoreAcls':true}",
                "{'name':'dubbo','path':'/dubbo','paths':['/dubbo','/apps/rpc/services']}");
        List<Actor> actors = new ArrayList<>(
                List.of(new Actor("anonymous", byDigest("kafka:a guess"), new CopyOnWriteArrayList<>())));
        for (String name : List.of("kafka", "solr", "dubbo", "monitor")) {
            actors.add(new Actor(name, bySasl(name, PASSWORD), new CopyOnWriteArrayList<>()));
        }

        for (int i = 0; i < STEPS; i++) {
            step(any(actors));
        }

        for (Actor actor : actors) {
            actor.client().sync("/");
            assertThat(actor.events())
                    .as("events for " + actor.name())
                    .isNotEmpty()
                    .allMatch(actor::mayRead);
        }
        assertThat(successes).as("each kind of request has succeeded").hasSize(12);
        try (ZooKeeper superuser = superuser()) {
            for (String top : List.of("/kafka", "/apps", "/dubbo")) {
                if (superuser.exists(top, false) != null) {
                    requireOwnData(superuser, top);
                }
            }
        }
    }
}
