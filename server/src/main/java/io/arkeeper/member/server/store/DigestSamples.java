package io.arkeeper.member.server.store;

import io.arkeeper.core.Sha256;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.healing.TreeDigests;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Remembers the digests that the tree had during one term, for {@link TreeDigests}.
 *
 * <p>One thread at a time changes the tree and calls {@link #applied}. Any thread may read.
 */
public final class DigestSamples {

    private static final int POWERS = 18; // at 131,072 transactions apart, a member has not caught up

    private record Sample(long zxid, long digest, long aclSum) {}

    private record Term(String lineage, long epoch, long from, AtomicReferenceArray<Sample> samples) {}

    private volatile Optional<Term> term = Optional.empty();

    /**
     * Call it before the term's server applies transactions.
     *
     * @param from the last transaction that the leader has sent so far. A snapshot may hold parts of all up to it, so earlier
     *     digests mean nothing
     */
    public void begin(String lineage, long epoch, long from, AccountedTree tree) {
        if (ZooKeeperServer.isDigestEnabled()) {
            term = Optional.of(new Term(lineage, epoch, from, new AtomicReferenceArray<>(POWERS)));
            applied(tree.lastProcessedZxid, tree);
        }
    }

    public void end() {
        term = Optional.empty();
    }

    public void applied(long zxid, AccountedTree tree) {
        Optional<Term> present = term;
        if (present.isPresent() && zxid >= present.get().from()) {
            Sample sample = new Sample(
                    Math.max(zxid, present.get().epoch() << Integer.SIZE), tree.getTreeDigest(), tree.aclSum());
            for (int power = Math.min(POWERS - 1, Long.numberOfTrailingZeros(sample.zxid())); power >= 0; power--) {
                present.get().samples().lazySet(power, sample);
            }
        }
    }

    /** Empty between terms, and until the tree has caught up. */
    public Optional<TreeDigests> get() {
        return term.map(DigestSamples::digests)
                .filter(digests -> !digests.byZxid().isEmpty());
    }

    private static TreeDigests digests(Term term) {
        Map<String, String> byZxid = new HashMap<>();
        Map<String, String> withAcls = new HashMap<>();
        IntStream.range(0, POWERS)
                .mapToObj(term.samples()::get)
                .filter(Objects::nonNull)
                .distinct()
                .forEach(sample -> {
                    byZxid.put(Zxid.text(sample.zxid()), hashed(sample.zxid(), sample.digest()));
                    withAcls.put(Zxid.text(sample.zxid()), hashed(sample.zxid(), sample.digest(), sample.aclSum()));
                });
        return new TreeDigests(term.lineage(), term.epoch(), byZxid, withAcls);
    }

    /** The pod network can read the report, and the difference of two sums would be the checksum of one znode or ACL. */
    private static String hashed(long... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        return HexFormat.of().formatHex(Sha256.create().digest(bytes.array()), 0, Long.BYTES);
    }
}
