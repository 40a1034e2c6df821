package io.arkeeper.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.identity.BackupOwner;
import io.arkeeper.systemtest.harness.LocalShell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two ensembles on volumes of plain ZooKeeper with one backup.target, whose backup version 0.1.0 wrote under zeros. */
@Tag("long")
final class UnnamedBackupST {

    private static final String UP = "arkeeper up -d --timeout 300 --set heap=128M,servers=1";
    private static final String TARGET = " --set backup.target=file://$PWD/backup";

    @TempDir
    private Path root;

    private LocalShell shell;

    @BeforeEach
    void open() {
        shell = new LocalShell(root);
    }

    @AfterEach
    void close() throws IOException {
        shell.run("arkeeper down other");
        shell.close();
    }

    @Test
    void onlyTheEnsembleThatWroteTheBackupContinuesIt_andRestoresFromItUnasked() throws Exception {
        shell.run(UP + "; arkeeper zk -- create /cfg mine; arkeeper down");
        // The identity that makes members write what version 0.1.0 wrote without one.
        shell.run("sed -i -E 's/[0-9a-f]{16}/%s/' arkeeper/myzk/volumes/*/member.json".formatted(BackupOwner.UNNAMED));
        shell.run(UP + TARGET + "; arkeeper backup now");
        String moment = shell.run("date -Ins").strip();
        shell.run("arkeeper zk -- set /cfg later; arkeeper down; rm arkeeper/myzk/volumes/*/member.json");
        shell.run(UP + " other; arkeeper zk other -- create /cfg other; arkeeper down other");
        shell.run("rm arkeeper/other/volumes/*/member.json; " + UP + " other" + TARGET);

        assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper restore other --path /cfg --accept-loss"))
                .contains("--from file://");
        assertThat(shell.run(ExitCode.BACKUP_FAILED, "arkeeper backup now other"))
                .contains("holds the backup of an ensemble without an identity");
        shell.run("arkeeper restore other --path /cfg --accept-loss --from file://$PWD/backup");
        assertThat(shell.run("arkeeper zk other -- get /cfg")).endsWith("later\n");

        shell.run("arkeeper down other; " + UP + TARGET + "; arkeeper backup now");
        assertThat(shell.run("ls backup/v1")).containsPattern("000001-0{16}-.*\n000002-(?!0{16})");
        shell.run("arkeeper restore --path /cfg --at " + moment);
        assertThat(shell.run("arkeeper zk -- get /cfg")).endsWith("mine\n");
    }
}
