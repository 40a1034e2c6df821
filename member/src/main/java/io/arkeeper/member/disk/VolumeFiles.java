package io.arkeeper.member.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.MemberExit;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.common.MemberFailure;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Small files that must survive a power cut. */
final class VolumeFiles {

    private VolumeFiles() {}

    /** Replaces a file so that after a power cut either the old or the new text is there, never half of one. */
    static void replace(Path file, String text, FileAttribute<?>... attributes) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try (FileChannel channel = FileChannel.open(
                temporary,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING),
                attributes)) {
            Channels.newOutputStream(channel).write(text.getBytes(UTF_8)); // the channel alone may write only a part
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Directories.force(file.getParent());
    }

    /** The text of a file; empty where there is no such file. */
    static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new MemberFailure(
                    MemberExit.DISK_NOT_WRITABLE,
                    "%s cannot be read (%s); make the volume readable for the member's user".formatted(file, e),
                    e);
        }
    }

    /** The files whose names begin so, sorted; none where there is no such directory. */
    static List<Path> list(Path directory, String prefix) {
        try {
            return Directories.list(
                    directory, file -> file.getFileName().toString().startsWith(prefix));
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw DiskFailures.of(directory, e);
        }
    }
}
