package io.arkeeper.core.healing;

import io.arkeeper.core.json.Labelled;
import java.util.Arrays;
import java.util.Optional;

/** What a member has done by itself. The labels are in its report and its metrics, and never change. */
public enum RepairKind implements Labelled {
    /** Its files allowed no start, so it took a full copy. */
    DAMAGED_AT_START("damaged-at-start"),
    /** A file was damaged while it ran, so it wrote a snapshot from its memory. */
    DAMAGED_WHILE_RUNNING("damaged-while-running"),
    /** Files were deleted while it ran, so it wrote a snapshot from its memory. That says nothing about its disk. */
    FILES_MISSING("files-missing"),
    /** Its tree differed from that of a majority, so it took a full copy. */
    DATA_DIFFERED("data-differed");

    private final String label;

    RepairKind(String label) {
        this.label = label;
    }

    public static Optional<RepairKind> of(String label) {
        return Arrays.stream(values()).filter(kind -> kind.label.equals(label)).findFirst();
    }

    @Override
    public String label() {
        return label;
    }
}
