package io.arkeeper.systemtest.upgrade;

import io.arkeeper.core.io.Directories;
import io.arkeeper.systemtest.harness.ZnodeDump;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.zookeeper.cli.AclParser;

/** A directory with what the members of a release have written. The README beside the archives describes each. */
record StoredState(Path directory) {

    private static final Path ARCHIVES = Checkout.root().resolve("system-test/src/test/resources/releases");
    private static final String SUFFIX = ".tar.xz";

    /** The versions that have an archive. */
    static List<String> releases() throws IOException {
        return Directories.list(ARCHIVES).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(SUFFIX))
                .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                .sorted()
                .toList();
    }

    static StoredState unpack(String release, String name, Path parent) {
        Tool.of(
                        "tar",
                        "--no-same-owner",
                        "-xf",
                        ARCHIVES.resolve(release + SUFFIX).toString(),
                        name)
                .in(parent)
                .ok();
        return new StoredState(parent.resolve(name));
    }

    /** Copies a directory of this state into another, which may be a mount point. */
    void copy(String name, Path to) throws IOException {
        String target = Files.createDirectories(to).toString();
        Tool.of("cp", "--archive", "--no-target-directory", name, target)
                .in(directory)
                .ok();
    }

    /** The znodes that the release served. */
    ZnodeDump znodes() throws IOException {
        SortedMap<String, ZnodeDump.Znode> znodes = new TreeMap<>();
        for (String line : Files.readAllLines(directory.resolve("znodes.tsv"))) {
            String[] fields = line.split("\t", -1);
            znodes.put(
                    fields[0],
                    new ZnodeDump.Znode(
                            Integer.parseInt(fields[1]), Integer.parseInt(fields[2]), AclParser.parse(fields[3])));
        }
        return new ZnodeDump(znodes);
    }

    /** A transaction that the backup has. */
    String zxid() throws IOException {
        return Files.readString(directory.resolve("zxid")).strip();
    }
}
