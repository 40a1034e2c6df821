package io.arkeeper.member.server.store;

import java.util.OptionalLong;
import org.apache.jute.Record;
import org.apache.zookeeper.server.CountingTree;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ZooKeeper's database that records since when its data differ from the leader's.
 *
 * <p>Each transaction carries the digest that the leader's data have after it. ZooKeeper compares, counts what does not
 * match and continues to serve.
 */
class DigestCheckedDatabase extends ZKDatabase {

    private static final Logger LOG = LoggerFactory.getLogger(DigestCheckedDatabase.class);

    private volatile OptionalLong differsSince = OptionalLong.empty();

    DigestCheckedDatabase(FileTxnSnapLog files) {
        super(files);
    }

    /** The transaction after which the data first differed, empty if they agree. */
    public OptionalLong differsSince() {
        return differsSince;
    }

    /** Called by ZooKeeper for each database it loads or is sent. */
    @Override
    public DataTree createDataTree() {
        differsSince = OptionalLong.empty();
        return new ComparedTree();
    }

    private void differs(long zxid) {
        if (differsSince.isEmpty()) {
            differsSince = OptionalLong.of(zxid);
            LOG.error(
                    "the data differ from the leader's since transaction 0x{}, so clients can read other values here"
                            + " than from other members; have the leader send a full copy with 'arkeeper member resync'",
                    Long.toHexString(zxid));
        }
    }

    private final class ComparedTree extends CountingTree {

        @Override
        public void reportDigestMismatch(long zxid) {
            super.reportDigestMismatch(zxid);
            differs(zxid);
        }

        @Override
        public boolean compareDigest(TxnHeader header, Record txn, TxnDigest digest) {
            boolean matches = super.compareDigest(header, txn, digest); // true also where nothing was compared
            if (differsSince.isPresent() && digest != null && digest.getTreeDigest() == getTreeDigest()) {
                differsSince = OptionalLong.empty();
                LOG.info("the data agree with the leader's again");
            }
            return matches;
        }
    }
}
