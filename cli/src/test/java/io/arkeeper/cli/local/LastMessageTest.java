package io.arkeeper.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LastMessageTest {

    private final LastMessage words = new LastMessage();

    private Optional<String> after(String... lines) {
        for (String line : lines) {
            words.add(line);
        }
        return words.sentence(3);
    }

    @Test
    void areTheSentenceWithoutTimeAndLogger() {
        assertThat(after("2026-11-23T09:05:54.036Z ERROR [main] Main - this volume belongs to"
                        + " default/myzk-zookeeper-1"))
                .contains("this volume belongs to default/myzk-zookeeper-1");
    }

    @Test
    void areTheJvmsReasonForItsExit_althoughOtherThreadsLogAfterIt() {
        String reason = "Terminating due to java.lang.OutOfMemoryError: Java heap space";

        assertThat(after(reason, "2026-11-23T09:05:54.036Z INFO  [sync] Log - a new file"))
                .contains(reason);
    }

    @Test
    void areTheSentenceOfAJsonLine() {
        assertThat(
                        after(
                                "{\"level\":\"ERROR\",\"formattedMessage\":\"the disk of \\\"a\\\" is full\",\"thread\":\"x\"}"))
                .contains("the disk of \"a\" is full");
    }

    @Test
    void areNotTheStackTraceBehindIt() {
        assertThat(after(
                        "2026-11-23T09:05:54.036Z ERROR [main] Main - this is a bug",
                        "java.lang.IllegalStateException: null",
                        "\tat io.arkeeper.member.Main.main(Main.java:35)",
                        "Caused by: java.io.IOException: x",
                        "\t... 3 more",
                        ""))
                .contains("java.lang.IllegalStateException: null");
    }

    @Test
    void arePassedOnUnchanged() {
        assertThat(after("Error: Could not find or load main class x"))
                .contains("Error: Could not find or load main class x");
    }

    @Test
    void mayBeMissing() {
        assertThat(after("", "  ")).isEmpty();
    }
}
