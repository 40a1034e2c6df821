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

    /** Before the first transaction that is later than this by its leader's clock. */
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

    /** Whether the position is not later than this moment. */
    default boolean includes(Position position) {
        return switch (this) {
            case Latest _ -> true;
            case AtTime(Instant time) -> !position.time().isAfter(time);
            case AtZxid(long zxid) -> position.zxid() <= zxid;
        };
    }
}
