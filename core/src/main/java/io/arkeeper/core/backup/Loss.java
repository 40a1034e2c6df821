package io.arkeeper.core.backup;

import io.arkeeper.core.database.Zxid;
import java.util.Optional;

/**
 * Transactions of an ensemble that are in no backup.
 *
 * @param saved the newest that a backup has; -1 for none
 * @param counted how many they are, where the zxids do not tell it because the leader has changed
 */
public record Loss(long saved, long newest, Optional<Long> counted) {

    /** Empty where the backup has the newest transaction. */
    public static Optional<Loss> of(long saved, long newest, Optional<Long> counted) {
        return Optional.of(new Loss(saved, newest, counted))
                .filter(_ -> newest > saved && !counted.equals(Optional.of(0L)));
    }

    public String sentence() {
        if (saved < 0) {
            return "all transactions of this ensemble (at least %s, up to %s) are in no backup"
                    .formatted(Zxid.counter(newest), Zxid.text(newest));
        }
        Optional<Long> exact = Zxid.epoch(saved) == Zxid.epoch(newest) ? Optional.of(newest - saved) : counted;
        long number = exact.orElse(Zxid.counter(newest));
        return "%s%s %s of this ensemble (after %s, up to %s) %s in no backup"
                .formatted(
                        exact.isPresent() ? "" : "at least ",
                        number,
                        number == 1 ? "transaction" : "transactions",
                        Zxid.text(saved),
                        Zxid.text(newest),
                        number == 1 ? "is" : "are");
    }
}
