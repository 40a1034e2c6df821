package io.arkeeper.systemtest.twin;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.twin.Effects.Unreplicated;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.util.ZxidUtils;

/** One run of a {@link Scenario} on one side, from the start of its clients to the {@link Effects}. */
final class Observation implements AutoCloseable {

    private static final Duration TAIL_INTERVAL = Duration.ofMillis(20);
    private static final int SESSION_MILLIS = 30_000;
    private static final int DELETES_A_BATCH = 1_000;

    private final Side side;
    private final String parent;
    private final AcknowledgedWrites acknowledged;
    private final Applications applications;
    private final long firstZxid;
    private final int fullCopiesBefore;
    private final int truncationsBefore;
    private final LogTail ofLeader;
    private final FutureTask<Void> tailing = new FutureTask<>(this::keepTailing);
    private volatile boolean isOver;

    /** @param number differs for each run on these servers */
    Observation(Side side, int number) throws Exception {
        this.side = side;
        side.awaitRoles();
        parent = "/run-" + number;
        acknowledged = new AcknowledgedWrites(parent);
        applications = new Applications(side, number);
        try (ZooKeeper client = connect()) {
            Stat created = new Stat();
            client.create(parent, new byte[0], OPEN_ACL_UNSAFE, PERSISTENT, created);
            firstZxid = created.getCzxid();
        }
        fullCopiesBefore = logged(LogSentence.FULL_COPY);
        truncationsBefore = logged(LogSentence.TRUNCATION);
        ofLeader = new LogTail(side.node(Role.LEADER).files(), firstZxid);
    }

    void startClients() throws Exception {
        Thread.ofPlatform().daemon().start(tailing);
        applications.start("/latches" + parent, acknowledged);
    }

    private Void keepTailing() throws IOException, InterruptedException {
        while (!isOver) {
            ofLeader.readOn();
            Thread.sleep(TAIL_INTERVAL);
        }
        return null;
    }

    void awaitStart(Instant start) throws Exception {
        applications.spreadPingsUntil(start);
    }

    /**
     * Waits until all servers and clients are back, and fails if they are not. Then it ends the clients and deletes their znodes.
     *
     * @param pausedAt the start of the pause, or else of the disturbance
     */
    Effects finish(Instant start, Instant pausedAt) throws Exception {
        int checked = acknowledged.size();
        Set<String> lost = new HashSet<>();
        for (Node node : side.nodes()) {
            side.until(node.pod() + " serves again", () -> {
                Optional<Set<String>> missing =
                        node.server().hasMode() ? acknowledged.missingAt(node) : Optional.empty();
                missing.ifPresent(lost::addAll);
                return missing.isPresent();
            });
        }
        applications.awaitRecovery();
        List<Effects.Client> clients = applications.effectsSince(start);
        close();
        tailing.get();
        try (ZooKeeper client = connect()) {
            long lastZxid = client.setData(parent, new byte[0], -1).getMzxid();
            boolean hadElection = ZxidUtils.getEpochFromZxid(lastZxid) != ZxidUtils.getEpochFromZxid(firstZxid);
            Effects effects = new Effects(
                    clients,
                    checked,
                    lost.size(),
                    hadElection,
                    logged(LogSentence.FULL_COPY) - fullCopiesBefore,
                    logged(LogSentence.TRUNCATION) - truncationsBefore,
                    hadElection ? unreplicated(pausedAt) : Optional.empty());
            ZKUtil.deleteRecursive(client, parent, DELETES_A_BATCH); // a full copy would take longer with each run
            return effects;
        }
    }

    private Optional<Unreplicated> unreplicated(Instant pausedAt) throws IOException {
        long lastOfOthers = firstZxid;
        for (Node follower : side.nodes(List.of(Role.FIRST_FOLLOWER, Role.SECOND_FOLLOWER))) {
            LogTail tail = new LogTail(follower.files(), firstZxid);
            tail.readOn();
            lastOfOthers = tail.ofFirstEpoch().keySet().stream().reduce(lastOfOthers, Math::max);
        }
        NavigableMap<Long, Instant> further = ofLeader.ofFirstEpoch().tailMap(lastOfOthers, false);
        return further.isEmpty()
                ? Optional.empty()
                : Optional.of(new Unreplicated(
                        lastOfOthers,
                        further.lastKey(),
                        Duration.between(pausedAt, further.firstEntry().getValue())));
    }

    private int logged(LogSentence sentence) throws IOException {
        int count = 0;
        for (Node node : side.nodes()) {
            count += Math.toIntExact(Files.readAllLines(side.log(node.pod())).stream()
                    .filter(line -> line.contains(sentence.text()))
                    .count());
        }
        return count;
    }

    private ZooKeeper connect() throws IOException {
        return new ZooKeeper(side.node(Role.LEADER).server().address(), SESSION_MILLIS, _ -> {});
    }

    @Override
    public void close() {
        isOver = true;
        applications.close();
    }
}
