package io.arkeeper.member.server.requests;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.DeleteContainerRequest;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.server.Request;

/** Seeded requests for few paths, with up to a few dozen in flight. Two parents are at the end of their counters. */
public final class RandomRequests {

    /** Each includes the ones before it. */
    public enum Mix {
        /** What ZooKeeper's Java client sends. */
        USUAL,
        /** Also flags that contradict the type, ACLs without an id, names of later sequential znodes, and a full root. */
        ODD,
        /** Also the requests of {@link GuardedWrites} and {@link CounterAdvance}. */
        SUPERUSER
    }

    private static final List<String> PARENTS = List.of("", "", "/a", "/full", "/nearly-full", "/zookeeper");
    private static final List<CreateMode> MODES =
            List.of(CreateMode.PERSISTENT, CreateMode.EPHEMERAL, CreateMode.CONTAINER, CreateMode.PERSISTENT_WITH_TTL);

    private final PipelinedLeader leader;
    private final Random random;
    private final Mix mix;
    private final Set<String> atEnd = new HashSet<>(List.of("/full", "/nearly-full"));
    private long firstSession = 1;
    private boolean isPlainRight;

    public RandomRequests(PipelinedLeader leader, long seed, Mix mix) throws KeeperException {
        this.leader = leader;
        this.random = new Random(seed * 0x9E3779B97F4A7C15L); // neighbouring seeds begin alike otherwise
        this.mix = mix;
        leader.addParent("/untouched", 0);
        leader.addParent("/full", Integer.MAX_VALUE);
        leader.addParent("/nearly-full", Integer.MAX_VALUE - 5);
        if (mix != Mix.USUAL && random.nextInt(4) == 0) {
            leader.addParent("/", Integer.MAX_VALUE - 5);
            atEnd.add("");
        }
    }

    /**
     * Leaves out what plain ZooKeeper gets wrong with nothing in flight: the sweep's deletions, and a second creation in one {@code
     * multi} below a parent at the end of its counter.
     */
    RandomRequests wherePlainIsRight() {
        isPlainRight = true;
        return this;
    }

    /** @param committed is told each transaction right after the leader has applied it */
    public void run(int requests, Consumer<Request> committed) {
        int most = 1 << random.nextInt(6);
        for (int i = 0; i < requests; i++) {
            prepare();
            for (int left = random.nextInt(20) == 0 ? 0 : most - random.nextInt(2); leader.inFlight() > left; ) {
                committed.accept(leader.commit());
            }
        }
        while (leader.inFlight() > 0) {
            committed.accept(leader.commit());
        }
    }

    private void prepare() {
        long session = mix == Mix.SUPERUSER && random.nextBoolean()
                ? PipelinedLeader.SUPERUSER
                : firstSession + random.nextInt(2);
        switch (random.nextInt(mix == Mix.USUAL ? 15 : 16)) {
            case 0 -> leader.prepareClose(firstSession++);
            case 1, 2 -> leader.prepare(session, OpCode.setACL, new SetACLRequest(anyPath(), Ids.OPEN_ACL_UNSAFE, -1));
            case 3 -> {
                if (!isPlainRight) {
                    leader.prepare(session, OpCode.deleteContainer, new DeleteContainerRequest(child()));
                } else {
                    leader.prepare(session, OpCode.delete, new DeleteRequest(child(), -1));
                }
            }
            case 4 -> {
                Op create = Op.create(pick(PARENTS) + "/n-", data(), Ids.OPEN_ACL_UNSAFE, sequential());
                leader.prepare(session, OpCode.create2, create.toRequestRecord());
            }
            case 5, 6, 7, 8 -> {
                Set<String> counted = new HashSet<>();
                List<Op> operations = Stream.generate(this::operation)
                        .limit(1 + random.nextInt(3))
                        .filter(operation -> !isPlainRight
                                || parentAtEnd(operation).map(counted::add).orElse(true))
                        .toList();
                leader.prepare(session, OpCode.multi, new MultiOperationRecord(operations));
            }
            case 15 ->
                leader.prepare(
                        session,
                        pick(List.of(OpCode.create, OpCode.createContainer)),
                        new CreateRequest(child(), data(), Ids.OPEN_ACL_UNSAFE, pick(List.of(0, 1, 4))));
            default -> {
                Op operation = operation();
                leader.prepare(session, operation.getType(), operation.toRequestRecord());
            }
        }
    }

    private Optional<String> parentAtEnd(Op operation) {
        String path = operation.getPath();
        return Optional.of(path.substring(0, path.lastIndexOf('/')))
                .filter(parent -> operation instanceof Op.Create && atEnd.contains(parent));
    }

    private Op operation() {
        int kinds = switch (mix) {
            case USUAL -> 10;
            case ODD -> 13;
            case SUPERUSER -> 16;
        };
        return switch (random.nextInt(kinds)) {
            case 0, 1, 2, 3 -> {
                CreateMode mode = pick(MODES);
                yield Op.create(child(), data(), Ids.OPEN_ACL_UNSAFE, mode, mode.isTTL() ? 60_000 : -1);
            }
            case 4, 5, 6 -> Op.delete(child(), -1);
            case 7, 8, 9 -> Op.setData(anyPath(), data(), random.nextInt(8) == 0 ? 1 : -1);
            case 10 -> Op.create(pick(PARENTS) + "/n-", data(), Ids.OPEN_ACL_UNSAFE, sequential());
            case 11 -> Op.check(anyPath(), random.nextInt(2) - 1);
            case 12 -> Op.create(child(), data(), withoutId(), CreateMode.PERSISTENT);
            case 13, 14 -> Op.setData(anyPath(), data(), GuardedWrites.raiseTo(random.nextInt(1000)));
            default -> {
                int counter = random.nextInt(5) == 0 ? Integer.MAX_VALUE - 1 : random.nextInt(1000);
                yield PipelinedLeader.creation(
                        String.format(Locale.ROOT, "%s/%s%010d", pick(PARENTS), CounterAdvance.CHILD, counter));
            }
        };
    }

    /** ZooKeeper's check of it ends in a {@link NullPointerException}. */
    public static List<ACL> withoutId() {
        return new ArrayList<>(List.of(new ACL(1, new Id("world", null))));
    }

    private CreateMode sequential() {
        return pick(List.of(CreateMode.PERSISTENT_SEQUENTIAL, CreateMode.EPHEMERAL_SEQUENTIAL));
    }

    private String anyPath() {
        String path = random.nextBoolean() ? pick(PARENTS) : child();
        return path.isEmpty() ? "/" : path;
    }

    private String child() {
        boolean isNumbered = mix != Mix.USUAL && random.nextInt(4) == 0;
        return pick(PARENTS) + (isNumbered ? "/n-" + Integer.MAX_VALUE : pick(List.of("/a", "/b")));
    }

    private byte[] data() {
        byte[] data = new byte[random.nextInt(4)];
        random.nextBytes(data);
        return random.nextInt(8) == 0 ? null : data;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
