package io.arkeeper.bundle.image;

import io.arkeeper.bundle.oci.BlobDirectory;
import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The layer with the member's AOT cache. The JVM accepts a cache only if jars and runtime have the same times and sizes
 * as in the training. So the training runs from the unpacked layers; their directory may differ.
 */
final class AotLayer {

    private AotLayer() {}

    /** @param layers Java, ZooKeeper and member; with Debian's Java also the base */
    static Layer train(List<Layer> layers, boolean debiansJava, BlobDirectory blobs, Instant modified)
            throws IOException {
        Path work = Files.createTempDirectory("arkeeper-aot-");
        try {
            Path root = Files.createDirectory(work.resolve("root"));
            LayerFiles.unpack(layers, blobs, root);
            if (debiansJava) {
                useLibrariesOfTheImage(root, Processor.here().orElseThrow());
            }
            Files.setLastModifiedTime(root, FileTime.from(modified));
            Path aot = work.resolve("member.aot");
            new AotTraining(java(root)).write(aot);
            FileTree tree = new FileTree().file(MemberFiles.AOT_CACHE.substring(1), Content.of(aot));
            return new LayerFiles(modified).write("aot", tree, blobs, false);
        } finally {
            Directories.delete(work);
        }
    }

    /**
     * Debian's Java needs a newer glibc than a build machine may have, and chroot needs root. The script replaces
     * {@code bin/java} because the recording JVM starts that file again to write the cache.
     */
    private static void useLibrariesOfTheImage(Path root, Processor processor) throws IOException {
        Path java = root.resolve(JavaRuntime.HOME + "/bin/java");
        Files.copy(java, java.resolveSibling("java.bin"));
        Files.writeString(java, CommandJava.starter(processor));
        Files.copy(root.resolve("usr/" + processor.loader()), java.resolveSibling("ld.so"));
        Files.createSymbolicLink(root.resolve(JavaRuntime.HOME).resolveSibling("system"), root);
    }

    /** The command of the image with paths below {@code root}, without the AOT cache. */
    private static List<String> java(Path root) throws IOException {
        Stream<String> arguments = Files.readAllLines(root.resolve(MemberFiles.MEMBER_ARGUMENTS.substring(1))).stream()
                .filter(line -> !line.startsWith("-XX:AOTCache"))
                .map(line -> line.replace(MemberFiles.HOME, root + MemberFiles.HOME));
        return Stream.concat(
                        Stream.of(root.resolve(JavaRuntime.HOME + "/bin/java").toString()), arguments)
                .toList();
    }
}
