package io.arkeeper.member.backup.program;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Sends changes in their order, several at a time, and checks the sequence counters afterwards. */
final class PathWriter {

    /** The outcome for a counter that the leader cannot advance in one step, and that is too far behind for many. */
    static final Code COUNTER_BEHIND = Code.UNIMPLEMENTED;

    private static final int IN_FLIGHT = 32;
    private static final int LARGE_BYTES = 128 << 10; // limits.largeRequestBytes may have room for only one above it
    private static final int NUMBERS_AT_ONCE = 200;
    private static final int MAX_NUMBERS = 100_000; // about 20 MB of log

    private final PathRequests requests;
    private final ZooKeeper live;
    private final Semaphore free = new Semaphore(IN_FLIGHT);
    private final Map<PathChange, Code> refused = Collections.synchronizedMap(new LinkedHashMap<>());

    PathWriter(PathRequests requests, ZooKeeper live) {
        this.requests = requests;
        this.live = live;
    }

    /** Returns the changes that were not made. */
    Map<PathChange, Code> write(List<PathChange> changes) throws InterruptedException {
        Set<String> ofOthers = new HashSet<>();
        for (PathChange change : changes) {
            if (change.kind() == PathChange.Kind.DATA && ofOthers.contains(change.path())) {
                refused.put(change, Code.NODEEXISTS);
                continue;
            }
            if (change.kind() == PathChange.Kind.RECREATE) {
                recreate(change);
                continue;
            }
            send(change);
            if (change.kind() == PathChange.Kind.CREATE_EMPTY) {
                awaitAnswers(); // a znode that a client has created meanwhile has version 0 too
                if (refused.containsKey(change)) {
                    ofOthers.add(change.path());
                }
            }
        }
        awaitAnswers();
        for (PathChange change : changes) {
            for (PathChange step : refused.containsKey(change) ? List.<PathChange>of() : change.steps()) {
                if (step.kind().setsCounter() && step.number() > 0) {
                    checkCounter(step);
                }
            }
        }
        return refused;
    }

    /** ZooKeeper may have deleted an empty container since the comparison, and clients may have taken numbers. */
    private void recreate(PathChange change) throws InterruptedException {
        awaitAnswers();
        try {
            List<Op> operations = new ArrayList<>();
            for (PathChange part : change.parts()) {
                Stat stat = live.exists(part.path(), false);
                boolean creates = part.kind() == PathChange.Kind.CREATE;
                if (creates && stat != null && PathComparison.counter(stat) > part.number()) {
                    throw new KeeperException.BadVersionException(part.path());
                }
                if (creates || stat != null) {
                    operations.addAll(requests.operations(part));
                }
            }
            live.multi(operations);
        } catch (KeeperException e) {
            refused.put(change, e.code());
        }
    }

    private void send(PathChange change) throws InterruptedException {
        int places = requests.bytes(change) > LARGE_BYTES ? IN_FLIGHT : 1;
        free.acquire(places);
        IntConsumer done = code -> {
            boolean isGone = change.kind() == PathChange.Kind.DELETE && code == Code.NONODE.intValue();
            if (code != Code.OK.intValue() && !isGone) {
                refused.put(change, Code.get(code));
            }
            free.release(places);
        };
        String path = change.path();
        int version = change.number();
        switch (change.kind()) {
            case DELETE -> live.delete(path, version, (code, _, _) -> done.accept(code), null);
            case DATA ->
                live.setData(path, requests.wanted(path).data(), version, (code, _, _, _) -> done.accept(code), null);
            case ACL ->
                live.setACL(path, requests.wanted(path).acl(), version, (code, _, _, _) -> done.accept(code), null);
            default -> live.multi(requests.operations(change), (code, _, _, _) -> done.accept(code), null);
        }
    }

    private void awaitAnswers() throws InterruptedException {
        free.acquire(IN_FLIGHT);
        free.release(IN_FLIGHT);
    }

    /** A leader of version 0.1.0 advances a counter by one for each creation. */
    private void checkCounter(PathChange change) throws InterruptedException {
        try {
            Stat stat = live.exists(change.path(), false);
            int missing = stat == null ? 0 : change.number() - PathComparison.counter(stat);
            if (missing > MAX_NUMBERS) {
                refused.put(change, COUNTER_BEHIND);
            } else if (missing > 0) {
                count(PathRequests.advance(change), missing);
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
