package io.arkeeper.member.browse;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.data.Subtree;
import io.arkeeper.member.server.StoredTree;
import io.arkeeper.member.server.StoredTree.Znode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.data.Stat;

/**
 * The sizes of subtrees from one walk of the whole tree, in bounded memory. It knows the largest subtrees and those
 * with the most recent writes, so that the next census can tell how much each of them has grown.
 */
final class Census {

    static final int KNOWN = 2048; // by size; and as many by recent writes
    static final int SAMPLED = 128; // by size; and as many by growth
    static final int LONGEST_PATH = 256; // bytes; a subtree with a longer one counts for its ancestors only

    private static final int SMALLEST_LEAF = 1024; // bytes of data
    private static final Duration HALF_LIFE = Duration.ofMinutes(20); // of earlier growth, when subtrees are chosen

    /**
     * A subtree in a sample.
     *
     * @param first its size before the first of the samples in a row that have it
     * @param gain its growth, of which the older part counts less
     */
    record Sampled(Subtree size, Subtree first, long gain) {}

    private final long zxid;
    private final Map<String, Subtree> known = new HashMap<>();
    private final Map<String, Sampled> sampled = new HashMap<>();
    private long unknownWeight; // no unknown subtree weighs more, except a small znode without children

    private Census(long zxid) {
        this.zxid = zxid;
    }

    /** @param since the time that has passed since the census before */
    static Census take(StoredTree tree, Optional<Census> before, Duration since, Pace pace) {
        Census census = new Census(tree.zxid());
        census.new Count(before, Math.pow(0.5, (double) since.toMillis() / HALF_LIFE.toMillis())).run(tree, pace);
        return census;
    }

    long zxid() {
        return zxid;
    }

    List<Sampled> sample() {
        return List.copyOf(sampled.values());
    }

    /** A subtree that the walk has not left yet. */
    private static final class Open {

        private final Znode top;
        private long znodes;
        private long bytes;
        private long written; // the weight of the znodes that were created or changed since the census before
        private long newZnodes;
        private long newBytes;
        private boolean mayHaveLost; // older znodes, since the census before
        private boolean isRewritten; // the data of an older znode

        Open(Znode top) {
            this.top = top;
        }
    }

    private final class Count {

        private final Optional<Census> before;
        private final double decay;
        private final long zxidBefore;
        private final Deque<Open> open = new ArrayDeque<>();
        private final Largest<Sampled> largest = new Largest<>(KNOWN);
        private final Largest<Sampled> written = new Largest<>(KNOWN);
        private final Largest<Sampled> growing = new Largest<>(SAMPLED);

        Count(Optional<Census> before, double decay) {
            this.before = before;
            this.decay = decay;
            this.zxidBefore = before.map(Census::zxid).orElse(Long.MAX_VALUE);
        }

        void run(StoredTree tree, Pace pace) {
            TreeWalk walk = new TreeWalk(tree, "/".getBytes(UTF_8), Optional.empty());
            for (Optional<Znode> next = walk.next(); next.isPresent(); next = walk.next()) {
                add(next.get());
                pace.step(0);
            }
            while (!open.isEmpty()) {
                leave();
            }
            List<Sampled> bySize = largest.values();
            Stream.concat(bySize.stream().limit(SAMPLED), growing.values().stream())
                    .forEach(one -> sampled.put(one.size().path(), one));
            Stream.of(bySize, written.values(), growing.values())
                    .flatMap(List::stream)
                    .forEach(one -> known.put(one.size().path(), one.size()));
            unknownWeight = largest.threshold();
        }

        private void add(Znode znode) {
            while (!open.isEmpty()
                    && !ZnodePaths.isIn(znode.path(), open.peek().top.path())) {
                leave();
            }
            int bytes = znode.data().length;
            if (open.isEmpty()
                    || (znode.path().length <= LONGEST_PATH
                            && (znode.stat().getNumChildren() > 0 || bytes >= SMALLEST_LEAF))) {
                open.push(new Open(znode));
            }
            Open innermost = open.peek();
            innermost.znodes++;
            innermost.bytes += bytes;
            Stat stat = znode.stat();
            innermost.written += stat.getMzxid() > zxidBefore ? Subtree.weight(1, bytes) : 0;
            if (stat.getCzxid() > zxidBefore) {
                innermost.newZnodes++;
                innermost.newBytes += bytes;
            } else {
                boolean hasEverLost = stat.getCversion() != stat.getNumChildren(); // it counts deletions too
                innermost.mayHaveLost |= hasEverLost && stat.getPzxid() > zxidBefore;
                innermost.isRewritten |= stat.getMzxid() > zxidBefore;
            }
        }

        private void leave() {
            Open left = open.pop();
            Open parent = open.peek();
            if (parent != null) {
                parent.znodes += left.znodes;
                parent.bytes += left.bytes;
                parent.written += left.written;
                parent.newZnodes += left.newZnodes;
                parent.newBytes += left.newBytes;
                parent.mayHaveLost |= left.mayHaveLost;
                parent.isRewritten |= left.isRewritten;
            }
            Sampled one = compared(left);
            largest.offer(one.size().weight(), () -> one);
            written.offer(left.written, () -> one);
            growing.offer(one.gain(), () -> one);
        }

        private Sampled compared(Open left) {
            String path = left.top.pathText();
            Optional<Sampled> earlier = before.map(census -> census.sampled.get(path));
            Subtree size = new Subtree(earlier.map(one -> one.size().path()).orElse(path), left.znodes, left.bytes);
            Subtree was = before.map(census -> census.known.get(path)).orElseGet(() -> atMost(left, size));
            return new Sampled(
                    size,
                    earlier.map(Sampled::first).orElse(was),
                    (long) (earlier.map(Sampled::gain).orElse(0L) * decay) + size.weight() - was.weight());
        }

        /**
         * The size that an unknown subtree had. It is exact if znodes were only added. Otherwise it is the largest
         * that is possible, so that no growth is overstated.
         */
        private Subtree atMost(Open left, Subtree size) {
            long weight = before.map(census -> census.unknownWeight).orElse(0L);
            return new Subtree(
                    size.path(),
                    left.mayHaveLost
                            ? Math.min(size.znodes(), Math.max(1, weight / Subtree.weight(1, 0)))
                            : size.znodes() - left.newZnodes,
                    left.mayHaveLost || left.isRewritten
                            ? Math.min(size.bytes(), Math.max(SMALLEST_LEAF, weight))
                            : size.bytes() - left.newBytes);
        }
    }
}
