package io.arkeeper.systemtest.kube.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client fills the heap of members without limits, whose JVMs then exit with the code of a foreign volume. */
@Tag("cluster")
final class FullHeapIT {

    private static final Duration DEADLINE = Duration.ofMinutes(6);
    private static final String RELEASE = "myzk";
    private static final String LAST_EXITS = ".items[*].status.containerStatuses[0].lastState.terminated.exitCode";

    @Test
    void statusAndDoctorNameIt_andTheirAdviceBringsTheEnsembleBack() {
        try (Namespace namespace = Cluster.require().namespace("heap")) {
            namespace.install(RELEASE, Namespace.SMALL.replace("192m", "128m") + "limits: {treePercent: 0}\n");
            namespace.zkCli("myzk-zookeeper-0", "create", "/before", "kept");
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);

            fill(namespace);
            await().atMost(DEADLINE)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> namespace.field("pods", LAST_EXITS).equals("3 3 3"));
            namespace.kubectl("delete", "pod", "filler");

            // the kubelet has no log of a container for a moment while it starts the next one
            await().atMost(DEADLINE).untilAsserted(() -> {
                for (String command : List.of("status", "doctor")) {
                    assertThat(arkeeper.run(command).output())
                            .contains("myzk-zookeeper-2 ran out of heap", "--set heap=SIZE")
                            .doesNotContain("foreign", "another member's");
                }
            });

            Program.Ended raised =
                    arkeeper.run("upgrade", "--yes", "--set", "heap=512m,resources.requests.memory=700Mi");
            assertThat(raised.exitCode()).as(raised.output()).isZero();
            assertThat(arkeeper.run("doctor").output()).doesNotContain("out of heap");
            assertThat(namespace.zkCli("myzk-zookeeper-1", "get", "/before")).contains("kept");
        }
    }

    private static void fill(Namespace namespace) {
        namespace.cluster().apply(namespace.name(), """
                apiVersion: v1
                kind: Pod
                metadata: {name: filler}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers:
                    - name: filler
                      image: "%s"
                      command: [sh, -c]
                      args:
                        - |
                          data=`head -c 200000 /dev/zero | tr '\\0' x`
                          for n in `seq 2000`; do echo "create /n$n $data"; done |
                              zkJava.sh io.arkeeper.member.client.LineClient myzk-zookeeper:2181
                """.formatted(namespace.image(RELEASE)));
    }
}
