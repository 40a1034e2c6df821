package io.arkeeper.member.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/** A {@code version-2} of an open database. It is created again after a deletion, but not in the place of a volume that is not mounted. */
final class DatabaseFolder {

    private final Path folder;
    private final Path parent;
    private final Optional<Object> openedRoot;

    DatabaseFolder(Path folder) {
        this.folder = folder.toAbsolutePath();
        this.parent = this.folder.getParent();
        this.openedRoot = isMountPoint(parent) ? Optional.empty() : root();
    }

    /** The parent, such as {@code data}, is created only in the same directory that had it when the database was opened. */
    void restore() throws IOException {
        if (Files.notExists(folder)
                && (Files.isDirectory(parent) || (openedRoot.isPresent() && openedRoot.equals(root())))) {
            DurableFile.createFolders(folder);
        }
    }

    /** The device and inode of the directory above the parent; empty if they are unknown. */
    private Optional<Object> root() {
        try {
            return Optional.ofNullable(Files.readAttributes(parent.getParent(), BasicFileAttributes.class)
                    .fileKey());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static boolean isMountPoint(Path directory) {
        try {
            return directory.getParent() == null
                    || !Files.getFileStore(directory).equals(Files.getFileStore(directory.getParent()));
        } catch (IOException _) {
            return true;
        }
    }
}
