package io.arkeeper.systemtest.kube.upgrade;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Load;
import io.arkeeper.systemtest.kube.Namespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An ensemble that grows and shrinks by {@code helm upgrade} while {@code arkeeper drill --load} writes. */
@Tag("cluster")
final class ScaleIT {

    private static final String RELEASE = "scale";
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int CHANGED_BY_ANOTHER = 6;

    private static Cluster cluster;

    @BeforeAll
    static void requireCluster() {
        cluster = Cluster.require();
    }

    @Test
    @Tag("alone") // seven members and a load need the processors
    void upAndDownUnderLoad_nothingIsLostAndNoRemainingMemberRestarts() throws Exception {
        try (Namespace namespace = cluster.namespace("scale")) {
            namespace.install(RELEASE, SMALL, "antiAffinity: soft");
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            try (Load load = Load.start(arkeeper);
                    StatusSamples samples = StatusSamples.of(arkeeper)) {
                List<Joiner> joiners = new ArrayList<>();
                List<String> logs = new ArrayList<>();
                Map<String, String> before = podsOf(namespace, 3);
                for (int servers : List.of(5, 7, 3, 1, 3)) {
                    namespace.upgrade(RELEASE, SMALL, "antiAffinity: soft", "servers: " + servers);
                    await().atMost(DEADLINE).pollInterval(POLL).until(() -> voters(namespace), now -> now == servers);
                    Map<String, String> after = podsOf(namespace, servers);
                    after.keySet().forEach(pod -> logs.add(namespace.kubectl("logs", pod)));
                    for (String pod : after.keySet()) {
                        if (!before.containsKey(pod)) {
                            joiners.add(Joiner.of(namespace, pod, after.keySet()));
                        }
                    }
                    before.keySet().removeIf(pod -> ordinal(pod) >= servers);
                    assertThat(after).containsAllEntriesOf(before);
                    assertThat(after.values()).allMatch(pod -> pod.endsWith(" 0"), "was never restarted");
                    before = after;
                }
                String told = load.stop();
                System.out.println(told);
                System.out.println("what `status` said:");
                samples.lines().forEach(System.out::println);
                joiners.forEach(joiner -> System.out.println(joiner.sentence()));

                assertThat(told)
                        .contains("5 of 5 voters serve", "7 of 7 voters serve", "the only voter serves")
                        .contains("Nothing was lost.");
                assertThat(told.lines().filter(line -> line.contains("writes were acknowledged")))
                        .isNotEmpty();
                assertThat(samples.isGoingOn()).as("it answered all the time").isTrue();
                assertThat(String.join("\n", samples.lines()))
                        .contains("5 of 5 voters serve", "7 of 7 voters serve", "the only voter serves")
                        .contains("membership: adding ");
                assertThat(String.join("\n", logs)) // a removal can begin and end between two samples of `status`
                        .contains("membership: adding ", "membership: removing voter ");
                assertThat(joiners)
                        .hasSize(6)
                        .allMatch(joiner ->
                                joiner.serving().isPresent() && joiner.voting().isPresent());
            }
        }
    }

    /**
     * The first {@code servers} pods, once all of them exist: a pod that is missing for a moment is being restarted.
     */
    private static Map<String, String> podsOf(Namespace namespace, int servers) {
        List<String> wanted = IntStream.range(0, servers)
                .mapToObj(ordinal -> RELEASE + "-zookeeper-" + ordinal)
                .toList();
        Map<String, String> pods = new TreeMap<>(await("all of " + wanted)
                .atMost(DEADLINE)
                .pollInterval(POLL)
                .until(() -> namespace.pods(RELEASE), found -> found.keySet().containsAll(wanted)));
        pods.keySet().retainAll(wanted); // others may still be stopping
        return pods;
    }

    @Test
    void ofTwoConcurrentScaleCommandsOneWins() {
        try (Namespace namespace = cluster.namespace("scale")) {
            namespace.install(RELEASE, SMALL, "antiAffinity: soft");
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);

            Program.Ended up;
            Program.Ended down;
            try (RunningProgram five = arkeeper.begin("scale", "5");
                    RunningProgram one = arkeeper.begin("scale", "1")) {
                up = five.awaitEnd();
                down = one.awaitEnd();
            }
            Arkeeper.print("exit code", new String[] {"scale", "5"}, up);
            Arkeeper.print("exit code", new String[] {"scale", "1"}, down);

            int voters = voters(namespace);
            assertThat(voters).isIn(1, 5);
            assertReached(voters == 5 ? up : down, voters);
            Program.Ended earlier = voters == 5 ? down : up;
            if (earlier.exitCode() == CHANGED_BY_ANOTHER) {
                assertThat(earlier.output()).contains("another command changed it in the meantime");
            } else { // it was done before the later one changed the release
                assertReached(earlier, voters == 5 ? 1 : 5);
            }
            namespace.test(RELEASE);
        }
    }

    private static void assertReached(Program.Ended scale, int voters) {
        assertThat(scale.exitCode()).as(scale.output()).isZero();
        assertThat(scale.output()).contains(voters == 5 ? "5 of 5 voters serve" : "the only voter serves");
    }

    private static int ordinal(String pod) {
        return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    }

    private static int voters(Namespace namespace) {
        String member = namespace.http(RELEASE + "-zookeeper-0", 8080, "/api/v1/member");
        return member.split(":participant", -1).length - 1;
    }
}
