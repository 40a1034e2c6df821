package io.arkeeper.systemtest.kube.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members whose memory limit has little room for other programs. */
@Tag("cluster")
final class MemoryLimitIT {

    private static final String RELEASE = "myzk";
    private static final String POD = RELEASE + "-zookeeper-0";
    private static final String SET = "statefulset/" + RELEASE + "-zookeeper";
    private static final String HEAP = ".spec.template.spec.containers[0].args[1]";
    private static final String VALUES = """
            replicaCount: 1
            storage: 1Gi
            resources: {requests: {cpu: 50m}, limits: {memory: %s}}
            """;

    @Test
    void aNewReleaseHasRoomForAClient_andARunningOneKeepsItsHeap() {
        try (Namespace namespace = Cluster.require().namespace("room")) {
            assertThat(namespace.template(RELEASE, VALUES.formatted("256Mi"))).contains("-Xmx128m");

            namespace.install(RELEASE, VALUES.formatted("256Mi"));
            assertThat(namespace.field(SET, HEAP)).isEqualTo("-Xmx48m");
            assertThat(namespace.zkCli(POD, "create", "/foo", "bar")).contains("Created /foo");

            namespace.upgrade(RELEASE, VALUES.formatted("256Mi"), "heapSize: 128");
            namespace.upgrade(RELEASE, VALUES.formatted("256Mi"));
            assertThat(namespace.field(SET, HEAP)).isEqualTo("-Xmx128m");
        }
    }

    @Test
    void anExportWithoutRoom_namesTheLimit_andTheMemberKeepsRunning(@TempDir Path folder) {
        try (Namespace namespace = Cluster.require().namespace("no-room")) {
            namespace.install(RELEASE, VALUES.formatted("240Mi"), "heapSize: 128");

            Program.Ended refused = Arkeeper.runTyping(
                    "", "export", "/", RELEASE, "-n", namespace.name(), "--file", folder + "/all.jsonl.gz");

            assertThat(refused.exitCode()).as(refused.output()).isEqualTo(ExitCode.MEMBER_FAILED);
            assertThat(refused.output()).containsPattern("set resources.limits.memory to at least [0-9]+Mi");
            assertThat(namespace.field("pod/" + POD, ".status.containerStatuses[0].restartCount"))
                    .isEqualTo("0");
        }
    }
}
