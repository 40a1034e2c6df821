package io.arkeeper.systemtest.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.LocalShell;
import java.nio.file.Path;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new observer is ready as a follower first, and ZooKeeper restarts its server for the new role. */
@Tag("long")
final class UpWithObserverST {

    @TempDir
    private Path root;

    @Test
    void upEndsOnceTheObserverHasItsRole() throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            String printed = shell.run("arkeeper up -d --timeout 300 --set heap=128M,servers=1,observers=1");

            try (ZooKeeper client =
                    CheckedWrites.connect(shell.instance().pods().getLast().address() + ":2181")) {
                for (int write = 0; write < 20; write++) {
                    client.setData("/", new byte[0], write);
                }
            }
            assertThat(printed).contains("The only observer serves.");
        }
    }
}
