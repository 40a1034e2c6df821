package io.arkeeper.core.recovery;

import java.util.Optional;

/** What is known of one member's volume before a recovery. */
public sealed interface DiskReport {

    /** @param reason why nothing is known of it, e.g. {@code no answer} */
    record Silent(String reason) implements DiskReport {}

    /** It holds nothing that could be lost, and nothing to recover from. */
    record Empty() implements DiskReport {}

    /**
     * It holds data.
     *
     * @param serving whether its member serves clients as part of a quorum
     * @param isBehindRecord whether its member waits because the voters that answer are behind the ensemble's record
     */
    record Holds(DiskSummary disk, boolean serving, boolean isBehindRecord) implements DiskReport {

        public Holds(DiskSummary disk, boolean serving) {
            this(disk, serving, false);
        }
    }

    /** What it holds; empty if it holds nothing or that is unknown. */
    default Optional<DiskSummary> data() {
        return this instanceof Holds holds ? Optional.of(holds.disk()) : Optional.empty();
    }
}
