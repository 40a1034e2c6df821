package io.arkeeper.member.backup.store;

import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** A folder that all members share. */
public final class FolderStore implements ObjectStore {

    private final Path root;

    public FolderStore(Path root) {
        this.root = root;
    }

    @Override
    public void create(String name, ByteBuffer content) throws IOException {
        Path file = root.resolve(name);
        Path unfinished = file.resolveSibling("." + UUID.randomUUID() + ".unfinished");
        try {
            Files.createDirectories(file.getParent());
            try {
                write(unfinished, content);
                publish(unfinished, file);
            } finally {
                Files.deleteIfExists(unfinished);
            }
            Directories.force(file.getParent());
        } catch (IOException e) {
            throw failure("written", e);
        }
    }

    private static void write(Path file, ByteBuffer content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")))) {
            ByteBuffer rest = content.slice().position(DirectWrite.beginning(file, content));
            while (rest.hasRemaining()) {
                channel.write(rest, rest.position());
            }
            channel.force(true);
        }
    }

    /** Unlike a rename, a link never replaces a file. SMB and FAT have no links. */
    private static void publish(Path unfinished, Path file) throws IOException {
        try {
            Files.createLink(file, unfinished);
        } catch (FileSystemException e) {
            if (!Files.exists(file)) {
                Files.move(unfinished, file);
            }
        }
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        try {
            return Optional.of(Files.readAllBytes(root.resolve(name)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    @Override
    public List<String> list(String folder) throws IOException {
        try (Stream<Path> files = Files.list(root.resolve(folder))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    /** Folders go with their last file, as in S3. */
    @Override
    public void delete(String name) throws IOException {
        try {
            for (Path path = root.resolve(name); !path.equals(root); path = path.getParent()) {
                Files.deleteIfExists(path);
            }
        } catch (DirectoryNotEmptyException e) {
            // the first folder that stays
        } catch (IOException e) {
            throw failure("cleaned up", e);
        }
    }

    private IOException failure(String done, IOException e) {
        String reason = switch (e) {
            case AccessDeniedException _ -> "Permission denied";
            case NotDirectoryException _, FileAlreadyExistsException _ -> "Not a directory";
            case FileSystemException system when system.getReason() != null -> system.getReason();
            default -> String.valueOf(e.getMessage());
        };
        String advice = reason.contains("No space") || reason.contains("quota")
                ? "enlarge its volume, or lower backup.retentionDays"
                : "check that its volume is mounted, and that the members' user may read and write there";
        return new IOException("%s cannot be %s (%s); %s".formatted(this, done, reason, advice), e);
    }

    @Override
    public String toString() {
        return "file://" + root;
    }
}
