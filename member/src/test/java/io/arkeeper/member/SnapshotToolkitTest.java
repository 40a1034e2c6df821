package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.SnapshotFormatter;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code zkSnapShotToolkit.sh -json} needs jackson-core 2, which ZooKeeper's POM leaves to its user. */
final class SnapshotToolkitTest {

    @Test
    void theMembersLibrariesLetItPrintJson(@TempDir Path folder) throws Exception {
        DataTree tree = new DataTree();
        tree.createNode("/orders", new byte[3], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, 1, 1, 1);
        File snapshot = folder.resolve("snapshot.1").toFile();
        new FileSnap(folder.toFile()).serialize(tree, new HashMap<>(), snapshot, false);

        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream usual = System.out;
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            SnapshotFormatter.main(new String[] {"-json", snapshot.toString()});
        } finally {
            System.setOut(usual);
        }

        assertThat(printed.toString(UTF_8)).contains("{\"name\":\"orders\",\"asize\":3");
    }
}
