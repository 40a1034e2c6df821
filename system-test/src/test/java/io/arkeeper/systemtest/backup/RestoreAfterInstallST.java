package io.arkeeper.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.LocalShell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new ensemble's leader can still be creating the znodes of its values when a restore begins. */
@Tag("long")
final class RestoreAfterInstallST {

    private static final String VALUES = "--set servers=1,chroots[0].path=/declared";

    @Test
    void aDeclaredZnodeThatAppearsMeanwhileIsNoLoss_butAnotherOneIs(@TempDir Path root) throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            shell.up(VALUES);
            shell.run("arkeeper zk -- create /kept; arkeeper backup now; arkeeper down --delete-data --yes");
            shell.up(VALUES);
            shell.run("until arkeeper zk -- stat /declared; do :; done");

            assertThat(shell.run(2, restoreWhileCreating("/mine"))).contains("would give them up");
            shell.run("arkeeper zk -- delete /mine; arkeeper zk -- delete /declared");
            shell.run(restoreWhileCreating("/declared"));

            assertThat(shell.run("arkeeper zk -- ls /")).contains("kept");
        }
    }

    private static String restoreWhileCreating(String path) {
        return """
                set -o pipefail
                : >told
                {
                    until grep -q 'Continue\\|error' told; do sleep 0.1; done
                    arkeeper zk -- create %s >&2
                    echo y
                } | arkeeper_with_input restore 2>&1 | tee told
                """.formatted(path);
    }
}
