package io.arkeeper.systemtest.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output that the pages about backups and data show is what the commands print for a local ensemble. */
@Tag("long")
final class ManualOutputST {

    private static final String PASSWORD = "correct horse 1";

    private final SoftAssertions softly = new SoftAssertions();

    @TempDir
    private Path root;

    @Test
    void aDeletionIsFoundAndUndone_andTheSubtreeIsCopied() throws Exception {
        Files.writeString(root.resolve("users"), "solr=" + PASSWORD);
        try (LocalShell shell = new LocalShell(root, Checkout.member())) {
            shell.up("--set servers=1 --users users");
            shell.run("arkeeper backup now"); // the backup has begun before the first write
            try (ZooKeeper solr = shell.connect()) {
                solr.addAuthInfo("digest", ("solr:" + PASSWORD).getBytes(UTF_8));
                for (String path :
                        List.of("/solr", "/solr/books", "/solr/books/schema.xml", "/solr/books/state.json")) {
                    solr.create(path, "content".getBytes(UTF_8), OPEN_ACL_UNSAFE, PERSISTENT);
                }
                ZKUtil.deleteRecursive(solr, "/solr/books");
            }
            String command = "arkeeper history /solr/books";
            String history = await().pollInSameThread()
                    .atMost(LocalShell.TIMEOUT)
                    .until(() -> results(shell, command), output -> output.contains("with 2 znodes below"));
            assertShown("investigate.md", command, history);

            String undo = history.lines()
                    .map(String::strip)
                    .filter(line -> line.startsWith("arkeeper restore "))
                    .findFirst()
                    .orElseThrow();
            assertShown("backup.md", shell, undo + " --dry-run");
            assertThat(shell.run(undo + " --yes")).contains("Made 3 changes.");
            assertShown("backup.md", shell, "arkeeper backup list");
            assertShown("data.md", shell, "arkeeper export /solr --file solr.jsonl.gz");
            assertShown("data.md", shell, "arkeeper import solr.jsonl.gz --to /staging --yes");
        }
        softly.assertAll();
    }

    private void assertShown(String page, LocalShell shell, String command) throws IOException {
        assertShown(page, command, results(shell, command));
    }

    /** The pages leave out the progress, whose lines depend on how long a step takes. */
    private static String results(LocalShell shell, String command) throws IOException {
        return shell.run(command + " 2>/dev/null");
    }

    private void assertShown(String page, String command, String output) {
        softly.assertThat(ManualPage.of(page).blocks("console").stream().map(ManualOutputST::masked))
                .as(page)
                .contains(masked("$ %s\n%s".formatted(command, output.replace(root.toString(), "/tmp/demo"))));
    }

    /** Without what differs between runs: times, ids, addresses, amounts, and so the widths of columns. */
    private static String masked(String text) {
        return text.replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .replaceAll("0x\\p{XDigit}+", "ID")
                .replaceAll("127(\\.\\d+){3}", "ADDRESS")
                .replaceAll("\\d+ (B|transactions|digests)\\b", "AMOUNT")
                .replaceAll(" +", " ");
    }
}
