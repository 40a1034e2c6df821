package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.testing.FakeCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An option's value from a closed list means the same in each letter case. */
final class LetterCaseOfOptionsTest {

    @TempDir
    private Path state;

    @ParameterizedTest
    @CsvSource({
        "doctor -o, json, JSON",
        "doctor --output, table, Table",
        "bundle inspect none.ark -o, json, Json",
        "member check none -o, json, JSON",
        "bundle load none.ark --into, k3s, K3S"
    })
    void anotherCase_givesTheSameResult(String command, String usual, String other) {
        assertThat(run(command + " " + other)).isEqualTo(run(command + " " + usual));
    }

    @Test
    void anotherWord_isRefusedWithTheList() {
        assertThat(run("doctor -o yaml").err()).contains("[table, json]", "'yaml'");
    }

    private Run run(String line) {
        return Run.of(Run.withCluster(state, FakeCluster.withEnsemble(), ""), line.split(" "));
    }
}
