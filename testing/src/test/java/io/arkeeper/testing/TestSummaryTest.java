package io.arkeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maven ignores failed tests for {@code scripts/test}, so the exit code of {@code scripts/test-summary} decides. */
final class TestSummaryTest {

    private static final String PASSED = "  <testcase name=\"works\" classname=\"a.GoodTest\" time=\"1.5\"/>\n";

    @TempDir
    private Path reports;

    @Test
    void passedTestsAndExpectedSkipsPass() throws IOException {
        Tool.Result result =
                summary(PASSED, "started\tGoodTest\t\nfinished\tGoodTest\t\nskipped\tRareIT#one\tno disk\n");

        assertThat(result.output()).contains("  RareIT#one: no disk\n").endsWith("1 passed, 0 failed, 1 skipped\n");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void aFailureOrAnErrorFails() throws IOException {
        for (String element : new String[] {"failure", "error"}) {
            String failed = "  <testcase name=\"breaks(int)[1]\" classname=\"a.BadTest\" time=\"0\">\n"
                    + "    <%s message=\"no\"/>\n  </testcase>\n".formatted(element);

            assertFails(summary(failed + PASSED, ""), "Failed:\n  BadTest#breaks\n");
        }
    }

    @Test
    void anUnexpectedSkip_aClassThatDoesNotEnd_andNoTestAtAllFail() throws IOException {
        assertFails(summary(PASSED, "skipped\tHelmIT\tno Helm\n"), "HelmIT: no Helm\n    error: this skip is not in");
        assertFails(summary(PASSED, "started\tCrashIT\t\n"), "CrashIT (its JVM crashed or was stopped)");
        assertFails(summary("", ""), "no test passed");
    }

    private static void assertFails(Tool.Result result, String text) {
        assertThat(result.output()).contains(text);
        assertThat(result.exitCode()).isEqualTo(1);
    }

    private Tool.Result summary(String cases, String log) throws IOException {
        Files.writeString(reports.resolve("TEST-a.xml"), "<testsuite>\n" + cases + "</testsuite>\n");
        Files.writeString(reports.resolve("outcomes-1.tsv"), log);
        Path expected = Files.writeString(reports.resolve("expected"), "RareIT\n");
        return Tool.of(Checkout.root().resolve("scripts/test-summary").toString(), reports.toString())
                .with(Map.of("ARKEEPER_TEST_EXPECTED_SKIPS", expected.toString()))
                .run();
    }
}
