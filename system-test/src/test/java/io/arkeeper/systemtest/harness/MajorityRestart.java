package io.arkeeper.systemtest.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.ProcessId;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.testing.Tool;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Restarts only the followers of an ensemble that a command has started. Its supervisor would replace a stopped leader, so that is paused. */
public record MajorityRestart(InstanceDirectory directory) {

    /** Fails if the followers wait for the leader although their volumes are intact. */
    public void assertFollowersServeWithoutTheLeader() {
        RecordFile file = new RecordFile(directory.ensembleRecord());
        PodStatus leader = await("the record is of the leader's term")
                .atMost(TestEnsemble.DEADLINE)
                .until(
                        () -> instance().pods().stream()
                                .filter(pod -> ask(pod).filter(report -> report.role() == ServerRole.LEADER)
                                        .flatMap(report -> file.read().filter(content -> content.isOfTerm(report)))
                                        .isPresent())
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
        List<PodStatus> followers = instance().pods().stream()
                .filter(pod -> !pod.pod().equals(leader.pod()))
                .toList();
        ProcessId paused = leader.process().orElseThrow();
        Tool.of("kill", "-STOP", Long.toString(paused.pid())).ok();
        try {
            followers.forEach(pod -> pod.process().orElseThrow().kill());
            await().atMost(TestEnsemble.DEADLINE)
                    .untilAsserted(() -> assertThat(followers).allSatisfy(this::assertServesInANewProcess));
            assertThat(paused.isAlive()).as("the leader is still paused").isTrue();
        } finally {
            paused.kill();
        }
        await("all serve again").atMost(TestEnsemble.DEADLINE).untilAsserted(() -> assertServesInANewProcess(leader));
    }

    private void assertServesInANewProcess(PodStatus before) {
        assertThat(ask(before)).hasValueSatisfying(report -> {
            assertThat(report.pid()).isNotEqualTo(before.process().map(ProcessId::pid));
            assertThat(report.ready()).as(report.reason()).isTrue();
        });
    }

    private Optional<MemberReport> ask(PodStatus pod) {
        return MemberReports.ask(pod.address(), instance().port(Instance.HTTP), Duration.ofSeconds(1));
    }

    private Instance instance() {
        return Instance.read(directory.instanceFile()).orElseThrow();
    }
}
