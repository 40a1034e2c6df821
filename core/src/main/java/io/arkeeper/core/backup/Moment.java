package io.arkeeper.core.backup;

import io.arkeeper.core.database.Zxid;
import java.time.Instant;

/** The moment to restore. {@link MomentParser} reads what {@code toString} writes. */
public sealed interface Moment {

    /** After the newest archived transaction. */
    record Latest() implements Moment {
        @Override
        public String toString() {
            return "latest";
        }
    }

    /** When the leader's clock showed this time, see {@link TimeSearch}. */
    record AtTime(Instant time) implements Moment {
        @Override
        public String toString() {
            return time.toString();
        }
    }

    /** After this transaction. */
    record AtZxid(long zxid) implements Moment {
        @Override
        public String toString() {
            return Zxid.text(zxid);
        }
    }
}
