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
     */
    record Holds(DiskSummary disk, boolean serving) implements DiskReport {}

    /** What it holds; empty if it holds nothing or that is unknown. */
    default Optional<DiskSummary> data() {
        return this instanceof Holds holds ? Optional.of(holds.disk()) : Optional.empty();
    }
}
