package io.arkeeper.systemtest.kube.faults;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The ensemble's record in its ConfigMap, and volumes that are older than the ensemble or empty.
 *
 * <ul>
 *   <li>{@code ARKEEPER_TEST_API_DOWN}, {@code ARKEEPER_TEST_API_UP}: programs that make the API server silent, and
 *       let it respond again
 *   <li>{@code ARKEEPER_TEST_NODE_EXEC}: a program that runs a command on a given node, which has bash and containerd
 * </ul>
 */
@Tag("cluster")
final class RecordIT {

    private static final String RELEASE = "myzk";
    private static final String SET = "statefulset/myzk-zookeeper";
    private static final String RECORD = "configmap/myzk-zookeeper-record";
    private static final String UNREAD = "goes on without the ensemble's record";
    private static final List<String> PODS = List.of("myzk-zookeeper-0", "myzk-zookeeper-1", "myzk-zookeeper-2");

    private static final String COPY = "busybox mkdir .copy; busybox cp -a * .copy";
    private static final String PUT_BACK = "busybox rm -r *; busybox cp -a .copy/* .";
    private static final String AS_IT_IS = "true";

    @Test
    void eachHelmKeepsTheRecord_andTheLeaderOverwritesADamagedOne() {
        for (Cluster cluster : Cluster.requireEachHelm()) {
            try (Namespace namespace = cluster.namespace("record")) {
                namespace.install(RELEASE, SMALL, "servers: 1");
                awaitRecord(namespace);
                // The leader overwrites its own key, so only another one shows that an upgrade keeps the data.
                patch(namespace, "{\"other\": \"kept\"}");

                namespace.upgrade(RELEASE, SMALL, "servers: 1", "commonLabels: {team: search}");

                assertThat(namespace.field(RECORD, ".metadata.labels.team")).isEqualTo("search");
                assertThat(namespace.field(RECORD, ".data")).as("%s", cluster).contains("kept", "zxid");
                for (String damaged : List.of("null", "{\"record\": \"{garbled\"}")) {
                    patch(namespace, damaged);
                    awaitRecord(namespace);
                }
            }
        }
    }

    @Test
    void staleMembersWaitForTheIntactOne_andReportTheLossIfThereIsNone() {
        try (Namespace namespace = Cluster.require().namespace("old-volumes")) {
            String lagging = PODS.get(0);
            String copied = PODS.get(1);
            String intact = PODS.get(2);
            String image = namespace.template(RELEASE).replaceFirst("(?s).*? image: (\\S+).*", "$1");
            namespace.begin(RELEASE, SMALL, "antiAffinity: soft", "rbac: {events: true}", held(image));
            start(namespace, AS_IT_IS, PODS);
            awaitReady(namespace, 3);
            write(namespace, intact, "/copied");
            stop(namespace, PODS);
            start(namespace, COPY, List.of(copied, intact));
            awaitReady(namespace, 2);
            write(namespace, intact, "/written");
            stop(namespace, List.of(copied, intact));

            start(namespace, COPY, List.of(lagging));
            start(namespace, PUT_BACK, List.of(copied));
            for (String pod : List.of(lagging, copied)) {
                await(() -> assertThat(namespace.kubectl("logs", pod)).contains("the ensemble's record"));
                assertThat(namespace.kubectl("logs", pod).lines()).noneMatch(line -> line.contains(UNREAD));
                await(() -> assertThat(namespace.http(pod, 8080, "/api/v1/member"))
                        .contains("\"behind-record\"", "waiting for " + intact));
            }
            start(namespace, AS_IT_IS, List.of(intact));
            assertAllHave(namespace, "[copied, written, zookeeper]");
            assertThat(losses(namespace)).isEmpty();

            stop(namespace, PODS);
            start(namespace, PUT_BACK, PODS);
            assertAllHave(namespace, "[copied, zookeeper]");
            await(() -> assertThat(losses(namespace)).contains("gone back in time"));
        }
    }

    @Test
    @Tag("alone") // it silences the API server
    void withoutTheApiServer_aLostLeaderIsReplaced_andServesAgainAfterItsRestart() {
        Cluster cluster = Cluster.require();
        String down = program("API_DOWN");
        String up = program("API_UP");
        String onNode = program("NODE_EXEC");
        try (Namespace namespace = cluster.namespace("no-api")) {
            namespace.install(RELEASE, SMALL, "antiAffinity: soft");
            String leader = PODS.stream().filter(namespace::leads).findFirst().orElseThrow();
            write(namespace, leader, "/before");
            Container lost = Container.of(namespace, leader, onNode);
            Container other = Container.of(namespace, PODS.get(leader.endsWith("0") ? 1 : 0), onNode);

            run(down);
            try {
                lost.signal("STOP"); // a killed leader might return in time to be elected again
                await(() -> assertThat(other.zkCli("set /before meanwhile")).doesNotContain("KeeperErrorCode"));
                lost.signal("KILL");
                await(() -> assertThat(lost.srvr()).contains("Mode: follower"));
                // It follows without waiting for the record, so its request needs this time to fail.
                assertThat(cluster.tryKubectl("get", "--raw", "/readyz", "--request-timeout=10s")
                                .exitCode())
                        .isNotZero();
            } finally {
                run(up);
            }

            await(() -> assertThat(namespace.zkCli(leader, "get", "/before")).contains("meanwhile"));
            assertThat(namespace.kubectl("logs", leader)).contains(UNREAD);
        }
    }

    @Test
    void afterKubectlScale_theFirstMemberJoinsWithANewVolume() {
        try (Namespace namespace = Cluster.require().namespace("new-volume")) {
            String first = PODS.getFirst();
            namespace.install(RELEASE, SMALL, "antiAffinity: soft", "servers: 1");
            write(namespace, first, "/written");
            namespace.kubectl("scale", SET, "--replicas=3");
            await(() -> assertThat(record(namespace)).containsPattern("(:participant.*){3}"));
            String claim = "pvc/datadir-" + first;
            String volume = namespace.field(claim, ".spec.volumeName");

            namespace.kubectl("delete", claim, "--wait=false");
            namespace.deletePods(first);

            assertAllHave(namespace, "[written, zookeeper]");
            assertThat(namespace.field(claim, ".spec.volumeName")).isNotEqualTo(volume);
            assertThat(PODS).filteredOn(namespace::leads).hasSize(1);
        }
    }

    /** A member's container, reached through its node and not through the API server. */
    private record Container(String onNode, String node, String id, String address) {

        static Container of(Namespace namespace, String pod, String onNode) {
            return new Container(
                    onNode,
                    namespace.field("pod/" + pod, ".spec.nodeName"),
                    namespace
                            .field("pod/" + pod, ".status.containerStatuses[0].containerID")
                            .replace("containerd://", ""),
                    namespace.field("pod/" + pod, ".status.podIP"));
        }

        void signal(String name) {
            bash("ctr -n k8s.io tasks kill --signal SIG%s %s".formatted(name, id));
        }

        String zkCli(String command) {
            return bash("ctr -n k8s.io tasks exec --exec-id $$ %s zkCli.sh %s".formatted(id, command));
        }

        String srvr() {
            return bash("exec 3<>/dev/tcp/%s/2181 && echo srvr >&3 && timeout 5 cat <&3".formatted(address));
        }

        private String bash(String script) {
            return run(onNode, node, "bash", "-c", script);
        }
    }

    /** Creates a znode, and waits until the record has reached it. */
    private static void write(Namespace namespace, String pod, String path) {
        namespace.zkCli(pod, "create", path);
        long zxid = Long.decode(namespace.zkCli(pod, "stat", path).replaceFirst("(?s).*cZxid = (\\w+).*", "$1"));
        awaitRecord(namespace);
        await(() -> assertThat(
                        Long.decode((String) JSON.std.mapFrom(record(namespace)).get("zxid")))
                .isGreaterThanOrEqualTo(zxid));
    }

    private static String record(Namespace namespace) {
        return namespace.field(RECORD, ".data.record");
    }

    private static void awaitRecord(Namespace namespace) {
        await(() -> assertThat(record(namespace)).contains("zxid"));
    }

    private static void patch(Namespace namespace, String data) {
        namespace.kubectl("patch", RECORD, "--type=merge", "-p", "{\"data\": %s}".formatted(data));
    }

    private static String losses(Namespace namespace) {
        return namespace.kubectl("get", "events", "--field-selector=reason=WritesLost", "-o=jsonpath={..message}");
    }

    private static void stop(Namespace namespace, List<String> pods) {
        namespace.deletePods(pods.toArray(String[]::new));
    }

    /** Runs a script on the volume of each held pod, and then its member. */
    private static void start(Namespace namespace, String script, List<String> pods) {
        for (String pod : pods) {
            await(() -> namespace.kubectl("exec", pod, "-c", "held", "--", "sh", "-c", "true"));
            namespace.kubectl("exec", pod, "-c", "held", "--", "sh", "-ec", script + "; : >/dev/shm/start");
        }
    }

    private static void awaitReady(Namespace namespace, int members) {
        await(() -> assertThat(namespace.field(SET, ".status.readyReplicas")).isEqualTo("%d", members));
    }

    private static void assertAllHave(Namespace namespace, String znodes) {
        for (String pod : PODS) {
            await(() -> namespace.http(pod, 8080, "/readyz"));
            assertThat(namespace.zkCli(pod, "ls", "/")).as(pod).contains(znodes);
        }
    }

    private static void await(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(4))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }

    private static String program(String name) {
        return Cluster.variable("ARKEEPER_TEST_" + name)
                .orElseThrow(() -> Cluster.skip("ARKEEPER_TEST_" + name + " is not set"));
    }

    private static String run(String... command) {
        Program.Ended ended = Program.run(List.of(command), "");
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }

    /** Each new pod waits with its volume mounted, until {@link #start} lets its member run. */
    private static String held(String image) {
        return """
            merge:
              pod:
                spec:
                  initContainers:
                    - name: held
                      image: %s
                      command: [sh, -c, "until [ -e /dev/shm/start ]; do sleep 1; done"]
                      workingDir: /volume
                      volumeMounts: [{name: datadir, mountPath: /volume}]
            """.formatted(image);
    }
}
