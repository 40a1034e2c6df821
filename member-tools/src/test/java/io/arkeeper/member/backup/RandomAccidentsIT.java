package io.arkeeper.member.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.member.backup.ModelClients.Op;
import io.arkeeper.member.backup.ModelClients.Znode;
import io.arkeeper.member.backup.OfferedUndo.Point;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.backup.history.Scope;
import io.arkeeper.member.backup.store.FolderStore;
import io.arkeeper.member.storage.ReplayedTree;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For random accidents among unrelated writes, the offered restore gives the tree from just before the accident, or
 * {@code history} names each difference. More of them: {@code -Dseed=100 -Daccidents=1000}.
 */
final class RandomAccidentsIT {
    private static final String VICTIM = "/app/data";

    private enum Deleter {
        ONE_SESSION,
        SESSION_FOR_EACH,
        PARALLEL_SESSIONS,
        MULTIS
    }

    @TempDir
    private Path root;

    @AutoClose
    private TestLeader leader;

    private Archive archive;
    private TestBackup backup;
    private ModelClients clients;
    private Random random;
    private long app;
    private long consumer;
    private final Map<String, Long> writtenMeanwhile = new TreeMap<>();
    private boolean hasLongPause;
    private int names = 1000;

    static LongStream seeds() {
        long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + Long.getLong("accidents", 24));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theOfferedRestoreUndoesTheAccident_orEachDifferenceIsNamed(long seed) throws Exception {
        begin(seed);
        Map<String, Znode> before = clients.tree();
        List<String> doomed = random.nextBoolean() ? clients.subtree(VICTIM) : clients.below(VICTIM);
        accident(doomed, random.nextInt(3) == 0);
        aftermath();
        backup.work();
        String asked = pick(List.of("/", "/app", VICTIM, pick(doomed)));

        OfferedUndo offered = OfferedUndo.read(
                archive, new Scope(asked, true), pick(List.of(1, 50)), Optional.empty(), Optional.empty());

        Map<String, String> now = durable(clients.tree());
        Map<String, String> after = restore(offered.point(), now);
        Set<String> changed = differences(now, after);
        Set<String> missed = differences(durable(before), after);
        if (hasLongPause) {
            missed.removeIf(path -> !doomed.contains(path) || isNamed(path, offered));
            assertThat(missed).as("differences that are not named").isEmpty();
        } else {
            missed.removeIf(path -> !isAtOrBelow(path, VICTIM));
            assertThat(missed).as("differences to the tree before the accident").isEmpty();
            assertThat(offered.point().path())
                    .as("no unrelated write is taken back")
                    .isEqualTo(VICTIM);
            assertThat(offered.znodes()).as("in one entry").isEqualTo(doomed.size());
            assertThat(offered.paths("INTERIM")).containsExactlyElementsOf(writtenMeanwhile.keySet());
        }
        assertNamed(offered, "RESTORED", changed, path -> !now.containsKey(path));
        assertNamed(offered, "REMOVED", changed, path -> !after.containsKey(path));
        assertNamed(offered, "REVERTED", changed, path -> now.containsKey(path) && after.containsKey(path));
    }

    private static void assertNamed(OfferedUndo offered, String kind, Set<String> changed, Predicate<String> isOfKind) {
        assertThat(offered.paths(kind))
                .as(kind)
                .isEqualTo(changed.stream().filter(isOfKind).toList());
    }

    /** After a long pause, the offered moment may have a write of the application. The earlier deletion's has not. */
    private boolean isNamed(String path, OfferedUndo offered) {
        return offered.leftOut().stream()
                .anyMatch(other -> isAtOrBelow(path, other.path())
                        || (writtenMeanwhile.containsKey(path)
                                && other.zxid() < offered.point().zxid()));
    }

    private void begin(long seed) throws Exception {
        random = new Random(new Random(seed).nextLong()); // the first numbers of neighbouring seeds are alike
        leader = new TestLeader(root);
        archive = new Archive(new FolderStore(root.resolve("target")), new Keys(Optional.empty(), List.of()));
        backup = new TestBackup(leader, archive, Duration.ofDays(7)).lead(new EnsembleId("a".repeat(16)));
        backup.work();
        clients = new ModelClients(leader);
        app = clients.open();
        consumer = clients.open();
        List<String> paths = new ArrayList<>(List.of(VICTIM, VICTIM + "/a", VICTIM + "/b"));
        for (int more = 6 + random.nextInt(14); more > 0; more--) {
            paths.add(pick(paths) + "/" + names++);
        }
        paths.addAll(0, List.of("/other", "/app", "/app/config", "/app/queue", "/app/locks"));
        clients.create(app, paths.toArray(String[]::new));
        if (random.nextBoolean()) {
            clients.createEphemeral(app, pick(clients.subtree(VICTIM)) + "/live");
        }
        unrelated(random.nextInt(15));
    }

    /** @param isDisturbed whether it has long pauses, and the application writes to what it deletes */
    private void accident(List<String> doomed, boolean isDisturbed) throws Exception {
        Deleter deleter = pick(List.of(Deleter.values()));
        List<Long> sessions = List.of(clients.open(), clients.open(), clients.open());
        for (int next = 0; next < doomed.size(); ) {
            int end = Math.min(doomed.size(), next + (deleter == Deleter.MULTIS ? 1 + random.nextInt(5) : 1));
            long session = switch (deleter) {
                case ONE_SESSION, MULTIS -> sessions.getFirst();
                case SESSION_FOR_EACH -> clients.open();
                case PARALLEL_SESSIONS -> pick(sessions);
            };
            clients.run(
                    session, doomed.subList(next, end).stream().map(Op::delete).toList());
            next = end;
            if (deleter == Deleter.SESSION_FOR_EACH) {
                clients.close(session);
            }
            unrelated(random.nextInt(3));
            leader.pass(Duration.ofSeconds(pick(List.of(0, 0, 0, 10))));
            if (isDisturbed && next < doomed.size() && random.nextInt(5) == 0) {
                disturb(doomed.subList(next, doomed.size()));
            }
        }
    }

    private void disturb(List<String> left) throws IOException {
        if (random.nextBoolean()) {
            leader.pass(Duration.ofMinutes(10));
            hasLongPause = true;
        } else {
            String path = pick(left);
            if (clients.tree().get(path).owner() != 0) {
                return;
            }
            clients.set(app, path);
            writtenMeanwhile.put(path, leader.committed());
        }
    }

    private void aftermath() throws Exception {
        if (random.nextBoolean()) {
            if (!clients.exists(VICTIM)) {
                clients.create(app, VICTIM);
            }
            clients.set(app, VICTIM);
            clients.create(app, VICTIM + "/" + pick(List.of("a", "new")));
        }
        unrelated(random.nextInt(15));
    }

    private void unrelated(int changes) throws Exception {
        for (int change = 0; change < changes; change++) {
            switch (random.nextInt(20)) {
                case 0 -> {
                    backup.snapshotWanted.set(true);
                    backup.work();
                }
                case 1, 2 -> {
                    long holder = clients.open();
                    clients.createEphemeral(holder, "/app/locks/" + names++);
                    clients.close(holder);
                }
                case 3, 4, 5 -> {
                    String lock = "/app/locks/" + names++;
                    clients.createEphemeral(app, lock);
                    clients.delete(app, List.of(lock));
                }
                case 6, 7, 8, 9, 10, 11, 12, 13 -> {
                    clients.create(app, "/app/queue/" + names++);
                    List<String> items = clients.below("/app/queue").reversed();
                    clients.delete(consumer, items.subList(0, random.nextInt(Math.min(2, items.size()) + 1)));
                }
                default -> clients.set(app, pick(List.of("/other", "/app", "/app/config")));
            }
        }
    }

    /** As {@code restore --path} does it, from the tree that it replays. */
    private Map<String, String> restore(Point point, Map<String, String> now) throws IOException {
        Map<String, String> after = new TreeMap<>(now);
        after.keySet().removeIf(path -> isAtOrBelow(path, point.path()));
        copy(
                Replay.to(new Moment.AtZxid(point.zxid()), archive, archive.catalog(leader.instant()), _ -> {})
                        .tree(),
                point.path(),
                after);
        return after;
    }

    private static void copy(ReplayedTree tree, String path, Map<String, String> to) {
        ReplayedTree.Znode znode = tree.znode(path).orElseThrow();
        to.put(path, new String(znode.data(), UTF_8));
        znode.children().forEach(child -> copy(tree, path + "/" + child, to));
    }

    private static Map<String, String> durable(Map<String, Znode> znodes) {
        Map<String, String> data = new TreeMap<>();
        znodes.forEach((path, znode) -> data.compute(path, (_, _) -> znode.owner() == 0 ? znode.data() : null));
        return data;
    }

    private static Set<String> differences(Map<String, String> one, Map<String, String> other) {
        Set<String> paths = new TreeSet<>(one.keySet());
        paths.addAll(other.keySet());
        paths.removeIf(path -> Objects.equals(one.get(path), other.get(path)));
        return paths;
    }

    private static boolean isAtOrBelow(String path, String top) {
        return (path + "/").startsWith(top + "/");
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
