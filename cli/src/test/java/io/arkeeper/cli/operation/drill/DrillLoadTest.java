package io.arkeeper.cli.operation.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.ensemble.ClientProcess;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.EnsembleState.MemberPod;
import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.testing.HeardSentences;
import io.arkeeper.cli.testing.NoEnsemble;
import io.arkeeper.core.report.MemberReport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DrillLoadTest {

    private static final String WRITTEN = """
            {"op":"create","ok":true}
            {"op":"create","ok":false,"error":"NodeExists"}
            {"op":"create","ok":true}
            {"op":"write-start","ok":true}
            %s{"op":"write-stop","ok":true,"acknowledged":4711,"longestGapMs":120.5}
            """.formatted("""
            {"op":"write-progress","ok":true,"acknowledged":17,"longestGapMs":1.5}
            """.repeat(9)); // more than states

    private final HeardSentences heard = new HeardSentences();
    private final Ground ground = new Ground();
    private String answers = WRITTEN + "{\"op\":\"check\",\"ok\":true,\"missing\":[]}\n";

    @Test
    void printsEveryChangeOfTheHealthOnce() throws Exception {
        ground.states.addAll(List.of(voters(3, 3), voters(3, 3), voters(5, 4), voters(5, 5), voters(5, 5)));

        assertThat(load()).isTrue();

        assertThat(sentences())
                .startsWith(
                        "zk-0 leads in epoch 1; 3 of 3 voters serve, so the ensemble can lose one.",
                        "a client writes below /arkeeper-drill/?/writes",
                        "zk-0 leads in epoch 1; 4 of 5 voters serve, so the ensemble can lose one.",
                        "zk-0 leads in epoch 1; 5 of 5 voters serve, so the ensemble can lose 2.",
                        "4711 writes were acknowledged; the longest gap was 121 ms",
                        "all 4711 acknowledged writes are there");
        assertThat(ground.requests.toString(UTF_8)).contains("/writes 4711\n");
    }

    @Test
    void anAcknowledgedWriteThatIsNotThereIsTheEnd() throws Exception {
        ground.states.add(voters(3, 3));
        answers = WRITTEN + "{\"op\":\"check\",\"ok\":true,\"missing\":[\"/a/n-000000007\"]}\n";

        assertThat(load()).isFalse();

        assertThat(sentences()).contains("of 4711 acknowledged writes 1 are missing: [/a/n-000000007]");
    }

    @Test
    void writesThatCannotBeReadAreNotCalledThere() {
        ground.states.add(voters(3, 3));
        answers = WRITTEN + "{\"op\":\"check\",\"ok\":false,\"error\":\"ConnectionLoss\"}\n";

        assertThatThrownBy(this::load)
                .hasMessageContaining("the 4711 acknowledged writes below")
                .hasMessageEndingWith("cannot be read: ConnectionLoss");
    }

    @Test
    void ifTheClientsPodStops_anotherClientContinues_andTheWritesOfBothAreChecked() throws Exception {
        ground.states.addAll(List.of(
                voters(3, 3), voters(3, 3), voters(3, 3), voters(3, 1), voters(3, 2), voters(3, 3), voters(3, 3)));
        ground.clients.add("""
                {"op":"create","ok":true}
                {"op":"create","ok":true}
                {"op":"create","ok":true}
                {"op":"write-start","ok":true}
                {"op":"write-progress","ok":true,"acknowledged":40,"longestGapMs":80}
                """);
        ground.clients.add("""
                {"op":"create","ok":true}
                {"op":"create","ok":true}
                {"op":"create","ok":true}
                {"op":"create","ok":true}
                {"op":"write-start","ok":true}
                {"op":"write-progress","ok":true,"acknowledged":1,"longestGapMs":2}
                {"op":"write-stop","ok":true,"acknowledged":2,"longestGapMs":70}
                """);
        ground.clients.add("""
                {"op":"check","ok":true,"missing":[]}
                {"op":"check","ok":true,"missing":["/a/n-000000002"]}
                """);

        assertThat(load()).isFalse();

        assertThat(sentences())
                .contains(
                        "the client in zk-0 ended with its pod, after at least 40 acknowledged writes",
                        "a client in zk-0 continues below /arkeeper-drill/?/client-2/writes",
                        "42 writes were acknowledged; the longest gap was 80 ms",
                        "of 42 acknowledged writes 1 are missing: [/a/n-000000002]");
        assertThat(ground.requests.toString(UTF_8)).contains("/writes 40\n", "/client-2/writes 2\n");
    }

    @Test
    void doesNotBeginWithoutAQuorum() {
        ground.states.add(voters(3, 1));

        assertThatThrownBy(this::load)
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.NO_QUORUM));
    }

    private boolean load() throws InterruptedException {
        return new DrillLoad(ground, heard).run(() -> ground.states.size() > 1).isComplete();
    }

    private List<String> sentences() {
        return heard.all().stream()
                .map(line -> line.replaceAll("drill/[^/]+/", "drill/?/"))
                .toList();
    }

    private static EnsembleHealth voters(int voters, int serving) {
        MemberReport leader = MemberReports.read("""
                {"name":"zk-0","id":1,"state":"RUNNING","ready":true,"reason":"it leads","role":"leader","epoch":1}""").orElseThrow();
        return new EnsembleHealth(Optional.of(leader), voters, serving, 0, 0, false, Optional.empty(), List.of());
    }

    private final class Ground extends NoEnsemble {

        private final Deque<EnsembleHealth> states = new ArrayDeque<>();
        private final ByteArrayOutputStream requests = new ByteArrayOutputStream();
        private final Deque<String> clients = new ArrayDeque<>();

        @Override
        public EnsembleState state() {
            EnsembleHealth health = states.size() > 1 ? states.poll() : states.element();
            List<MemberPod> memberPods = IntStream.range(0, health.serving())
                    .mapToObj(ordinal -> new MemberPod("zk-" + ordinal, "uid", true, "serves", "127.0.0.1"))
                    .toList();
            return new EnsembleState(memberPods, Map.of(), health, 3, 2181);
        }

        @Override
        public ClientProcess clientOfAll(String host) {
            assertThat(host).isEqualTo("zk-0");
            String replies = Optional.ofNullable(clients.poll()).orElse(answers);
            return new ClientProcess(requests, new ByteArrayInputStream(replies.getBytes(UTF_8)), () -> "", () -> {});
        }
    }
}
