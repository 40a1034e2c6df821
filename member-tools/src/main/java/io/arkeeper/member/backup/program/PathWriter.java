package io.arkeeper.member.backup.program;

import io.arkeeper.member.backup.program.PathChange.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.jute.Record;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/**
 * Sends changes in their order, several of one phase at a time, and checks the sequence counters afterwards. A change
 * expects its znode as the plan saw it, or as this writer has left it. After a refusal the znode gets no further change.
 */
final class PathWriter {

    /** The outcome for a counter that the leader cannot advance in one step, and that is too far behind for many. */
    static final Code COUNTER_BEHIND = Code.UNIMPLEMENTED;

    private static final int IN_FLIGHT = 32;
    private static final int LARGE_BYTES = 128 << 10; // limits.largeRequestBytes may have room for only one above it
    private static final int NUMBERS_AT_ONCE = 200;
    private static final int MAX_NUMBERS = 100_000; // about 20 MB of log
    private static final int ATTEMPTS_TO_OPEN = 20;
    private static final Set<Kind> OVERWRITING = Set.of(Kind.RESTRICT, Kind.DATA, Kind.VERSION, Kind.ACL);

    private final PathRequests requests;
    private final ZooKeeper live;
    private final BooleanSupplier isStopped;
    private final Semaphore free = new Semaphore(IN_FLIGHT);
    private final Map<PathChange, Code> refused = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Map<String, Code> refusedPaths = new ConcurrentHashMap<>();
    private final Map<String, Stat> written = new ConcurrentHashMap<>(); // of the znodes that get a further request
    private Set<String> overwritten = Set.of();

    PathWriter(PathRequests requests, ZooKeeper live, BooleanSupplier isStopped) {
        this.requests = requests;
        this.live = live;
        this.isStopped = isStopped;
    }

    /**
     * Call it once. Returns the changes that were not made.
     *
     * @param top the path that is imported or restored
     * @throws IOException if it was stopped; no request is in flight then
     */
    Map<PathChange, Code> write(List<PathChange> changes, String top) throws IOException, InterruptedException {
        overwritten = changes.stream()
                .filter(change -> OVERWRITING.contains(change.kind()))
                .map(PathChange::path)
                .collect(Collectors.toSet());
        List<PathChange> sent = new PathNumbering(requests, changes, top, LARGE_BYTES).requests();
        for (int i = 0; i < sent.size(); i++) {
            PathChange change = sent.get(i);
            if (i > 0 && change.kind().phase() != sent.get(i - 1).kind().phase()) {
                awaitAnswers();
            }
            requireRunning();
            try {
                send(change, request(change));
            } catch (KeeperException e) {
                refuse(change, e.code());
            }
        }
        awaitAnswers();
        for (PathChange change : changes) {
            for (PathChange step : change.steps()) {
                if (step.kind().setsCounter() && step.number() > 0 && !refusedPaths.containsKey(step.path())) {
                    checkCounter(step);
                }
            }
        }
        for (PathChange change : sent) {
            if (change.kind().creates() && !change.interimAcl().isEmpty() && written.containsKey(change.path())) {
                requireRunning();
                open(change.path());
            }
        }
        return refused;
    }

    private void requireRunning() throws IOException, InterruptedException {
        if (isStopped.getAsBoolean()) {
            awaitAnswers();
            throw new IOException("the command has ended, so only a part of the changes was made");
        }
    }

    private void refuse(PathChange change, Code code) {
        for (PathChange each : change.kind().creates() ? change.steps() : List.of(change)) {
            refused.put(each, code);
        }
        change.steps().forEach(step -> refusedPaths.put(step.path(), code));
    }

    private Record request(PathChange change) throws KeeperException, InterruptedException {
        String path = change.path();
        PathChange current = change;
        if (change.kind() == Kind.RECREATE) {
            current = recreation(change);
        } else if (OVERWRITING.contains(change.kind())) {
            if (refusedPaths.containsKey(path)) {
                throw KeeperException.create(refusedPaths.get(path));
            }
            current = written.containsKey(path) ? change.withSeen(written.get(path)) : change;
        }
        for (PathChange step : requests.isGuarded() ? List.<PathChange>of() : current.steps()) {
            if (step.seen().isPresent() && !step.kind().setsCounter()) {
                Stat now = present(step.path());
                if (now != null
                        && PathRequests.condition(now)
                                != PathRequests.condition(step.seen().get())) {
                    throw new KeeperException.BadVersionException(step.path());
                }
            }
        }
        return requests.request(current);
    }

    /** As the leader has it; null if it is missing. */
    private Stat present(String path) throws KeeperException, InterruptedException {
        live.sync(path, (_, _, _) -> {}, null); // later requests of this session wait for it
        return live.exists(path, false);
    }

    /** ZooKeeper may have deleted an empty container since the comparison, and clients may have taken numbers. */
    private PathChange recreation(PathChange change) throws KeeperException, InterruptedException {
        List<PathChange> parts = new ArrayList<>();
        for (PathChange part : change.parts()) {
            if (part.kind() == Kind.DELETE) {
                Stat now = present(part.path());
                if (now == null) {
                    continue;
                }
                if (PathComparison.counter(now)
                        > PathComparison.counter(part.seen().orElseThrow())) {
                    throw new KeeperException.BadVersionException(part.path());
                }
            }
            parts.add(part);
        }
        return change.withParts(parts);
    }

    private void send(PathChange change, Record request) throws InterruptedException {
        int places = PathRequests.bytes(request) > LARGE_BYTES ? IN_FLIGHT : 1;
        free.acquire(places);
        IntConsumer done = code -> {
            boolean isGone = change.kind() == Kind.DELETE && code == Code.NONODE.intValue();
            if (code != Code.OK.intValue() && !isGone) {
                refuse(change, Code.get(code));
            }
            free.release(places);
        };
        StatCallback withStat = (code, path, _, stat) -> {
            note(change, path, stat);
            done.accept(code);
        };
        switch (request) {
            case DeleteRequest it ->
                live.delete(it.getPath(), it.getVersion(), (code, _, _) -> done.accept(code), null);
            case SetDataRequest it -> live.setData(it.getPath(), it.getData(), it.getVersion(), withStat, null);
            case SetACLRequest it -> live.setACL(it.getPath(), it.getAcl(), it.getVersion(), withStat, null);
            default -> {
                MultiOperationRecord operations = (MultiOperationRecord) request;
                live.multi(
                        operations,
                        (code, _, _, results) -> {
                            if (code == Code.OK.intValue()) {
                                note(change, operations, results);
                            }
                            done.accept(code);
                        },
                        null);
            }
        }
    }

    private void note(PathChange change, MultiOperationRecord operations, List<OpResult> results) {
        int index = 0;
        for (Op operation : operations) {
            switch (results.get(index++)) {
                case OpResult.CreateResult it -> note(change, operation.getPath(), it.getStat());
                case OpResult.SetDataResult it -> note(change, operation.getPath(), it.getStat());
                default -> {}
            }
        }
    }

    private void note(PathChange change, String path, Stat stat) {
        if (stat != null && (overwritten.contains(path) || !change.interimAcl().isEmpty())) {
            written.put(path, stat);
        }
    }

    private void awaitAnswers() throws InterruptedException {
        free.acquire(IN_FLIGHT);
        free.release(IN_FLIGHT);
    }

    /** Gives a new parent the permission to create, see {@link PathNumbering}. Clients may have set its data already. */
    private void open(String path) throws InterruptedException {
        Stat created = written.get(path);
        PathChange change = new PathChange(Kind.ACL, path, 0);
        Code outcome = Code.BADVERSION;
        for (int left = ATTEMPTS_TO_OPEN; left > 0 && outcome == Code.BADVERSION; left--) {
            try {
                Stat now = present(path);
                if (now == null || now.getCzxid() != created.getCzxid() || now.getAversion() != 0) {
                    break;
                }
                SetACLRequest request = (SetACLRequest) requests.request(change.withSeen(now));
                live.setACL(path, request.getAcl(), request.getVersion());
                return;
            } catch (KeeperException e) {
                outcome = e.code();
            }
        }
        refuse(change, outcome);
    }

    /** Plain ZooKeeper, which leads during an adoption, advances a counter by one for each creation. */
    private void checkCounter(PathChange change) throws IOException, InterruptedException {
        requireRunning();
        try {
            Stat stat = live.exists(change.path(), false);
            int missing = stat == null ? 0 : change.number() - PathComparison.counter(stat);
            if (missing > MAX_NUMBERS) {
                refused.put(change, COUNTER_BEHIND);
            } else if (missing > 0) {
                count(PathRequests.advance(change.path(), 1), missing);
            }
        } catch (KeeperException e) {
            refused.put(change, e.code());
        }
    }

    private void count(List<Op> one, int times) throws KeeperException, InterruptedException {
        int atOnce = Math.min(NUMBERS_AT_ONCE, requests.limit() / PathRequests.bytes(new MultiOperationRecord(one)));
        for (int left = times; left > 0; left -= atOnce) {
            live.multi(Collections.nCopies(Math.min(left, atOnce), one).stream()
                    .flatMap(List::stream)
                    .toList());
        }
    }
}
