package io.arkeeper.systemtest.power;

import io.arkeeper.testing.Tool;
import java.nio.file.Path;

/** The file systems that storage drivers create on a volume. */
public enum FileSystem {
    EXT4,
    XFS;

    void create(Path image) {
        Tool mkfs = switch (this) {
            case EXT4 ->
                Tool.require("mkfs.ext4").arguments("-T", "default", "-m", "0"); // as on a large volume of Kubernetes
            case XFS -> Tool.require("mkfs.xfs");
        };
        mkfs.arguments("-q", image.toString()).ok();
    }

    String mountOptions() {
        return switch (this) {
            case EXT4 -> "loop,noinit_itable"; // no writes in the background while the image is copied
            case XFS -> "loop,nouuid"; // the mount namespace of another test may still hold the original of a copy
        };
    }
}
