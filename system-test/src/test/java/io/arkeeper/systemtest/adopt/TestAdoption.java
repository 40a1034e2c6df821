package io.arkeeper.systemtest.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.QuickMember;
import io.arkeeper.systemtest.harness.RunningProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** An old ensemble, a new one, and clients that write to both. */
final class TestAdoption implements AutoCloseable {

    static final String WAITS = "Waiting until all have stopped";

    final OldEnsemble old;
    final MovedEnsemble moved;
    private final List<SessionWriter> writers = new ArrayList<>();

    /** The old servers have the ids that the new members have. */
    TestAdoption(Path root, String version) {
        this(root, version, List.of(1, 2, 3));
    }

    TestAdoption(Path root, String version, List<Integer> ids) {
        old = new OldEnsemble(root, version, ids);
        moved = new MovedEnsemble(root, QuickMember.DISTRIBUTION.home());
    }

    /** Starts the old servers, and a client of their leader, which gets its answers first. */
    SessionWriter startOld() throws IOException {
        old.start(old.ids());
        return write(old.clients(old.leader()));
    }

    SessionWriter write(String servers) throws IOException {
        writers.add(new SessionWriter(servers));
        writers.getLast().awaitMore();
        return writers.getLast();
    }

    SessionWriter writeAtMembers() throws IOException {
        return write(moved.instance().connectString());
    }

    /** The command with the old servers and their configuration. */
    RunningProgram adopt(String... options) {
        return moved.adopt(
                old.servers(),
                Stream.concat(
                                Stream.of(
                                        "--old-config",
                                        old.config(old.ids().getFirst()).toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    /** Checks the exit code, and returns the output. */
    static String ended(RunningProgram command, int exitCode) {
        Program.Ended ended = command.awaitEnd();
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
        return ended.output();
    }

    /** Each client continues its session and its writes at the members, which are one ensemble with the same data. */
    void assertNothingLost() throws IOException {
        for (SessionWriter writer : writers) {
            writer.moveTo(moved.instance().connectString());
        }
        writers.forEach(SessionWriter::awaitMore);
        Collection<MemberReport> members = moved.awaitState(
                        "all serve",
                        state -> state.reports().values().stream()
                                        .filter(member -> member.ready()
                                                && member.ensemble().isPresent())
                                        .count()
                                == state.pods().size())
                .reports()
                .values();
        assertThat(members).allSatisfy(member -> {
            assertThat(member.isAdopting()).isFalse();
            assertThat(member.differsSince()).isEmpty();
            assertThat(member.epoch().orElseThrow()).isGreaterThan(1000);
        });
        assertThat(members.stream()
                        .map(member -> member.ensemble().orElseThrow())
                        .distinct())
                .hasSize(1);
    }

    @Override
    public void close() throws InterruptedException {
        try (old;
                moved) {
            for (SessionWriter writer : writers) {
                writer.close();
            }
        }
    }
}
