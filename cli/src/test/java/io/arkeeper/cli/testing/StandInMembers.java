package io.arkeeper.cli.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.testing.StandInServer.Request;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.ControlToken;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.SecondJvm;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.SwitchOrder;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * What runs in the pods of a {@link StandInCluster}: the members of {@code myzk}, and the three ZooKeeper servers of a
 * StatefulSet {@code old}, which the members adopt if it exists. The last of each leads.
 */
public final class StandInMembers {

    private static final String PROPOSAL = JsonText.of(
            new SwitchOrder(0x100000003L, 1, new EnsembleId("0123456789abcdef"), Coverage.VERIFIED).toMap());

    private final StandInCluster cluster;
    private final StandInData data;
    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final Map<String, AdoptionPhase> phases = new ConcurrentHashMap<>();
    private volatile Optional<ControlToken> token = Optional.empty();
    private volatile Optional<String> refusal = Optional.empty();

    StandInMembers(StandInCluster cluster) {
        this.cluster = cluster;
        this.data = new StandInData(cluster);
    }

    void continueFrom(StandInMembers other) {
        answers.putAll(other.answers);
        phases.putAll(other.phases);
        data.continueFrom(other.data);
    }

    public StandInData data() {
        return data;
    }

    /** Sets the answer of all members at a path; at the path of their report, only these fields. */
    public void say(String path, String json) {
        answers.put(path, json);
    }

    /** Has all members require a new token, as after a restart with {@code auth.controlToken}. */
    public void requireNewToken() {
        token = Optional.of(ControlToken.random(new SecureRandom()));
    }

    public List<AdoptionPhase> phases() {
        return List.copyOf(phases.values());
    }

    HttpGet.Answer answer(String pod, Request request) {
        if (!List.of(MemberReport.PATH, "/write").contains(request.path())
                && token.filter(own -> !own.header().equals(request.headers().get("authorization")))
                        .isPresent()) {
            return new HttpGet.Answer(ControlToken.REFUSED, ControlToken.REFUSAL);
        }
        switch (request.path()) {
            case FollowOrder.PATH -> phases.putIfAbsent(pod, AdoptionPhase.FOLLOWING);
            case AdoptionReport.HOLD_PATH -> phases.replace(pod, AdoptionPhase.FOLLOWING, AdoptionPhase.HELD);
            case SwitchOrder.PATH -> phases.replace(pod, AdoptionPhase.HELD, AdoptionPhase.SWITCHED);
            case MemberReport.PATH -> {
                return new HttpGet.Answer(200, JsonText.of(report(pod).asMap()));
            }
            default -> {}
        }
        return Optional.ofNullable(answers.get(request.path()))
                .or(() -> data.answer(pod, request, report(pod)))
                .or(() -> Optional.of("done").filter(_ -> request.method().equals("POST")))
                .map(body -> new HttpGet.Answer(200, body))
                .orElseGet(() -> new HttpGet.Answer(404, "no such path"));
    }

    private Tree report(String pod) {
        int voters = cluster.get(StandInControllers.SETS + "/myzk-zookeeper")
                .map(set -> set.tree("spec").number("replicas", 0))
                .orElse(3);
        Map<String, Object> report = StandInCluster.parse(
                        new FakeMembers(voters).answer(pod, MemberReport.PATH).body())
                .asMap();
        report.putAll(data.report(pod, voters));
        report.putAll(StandInCluster.parse(answers.getOrDefault(MemberReport.PATH, "{}"))
                .asMap());
        if (cluster.get(StandInControllers.SETS + "/old").isPresent()) {
            report.putAll(adoption(Optional.ofNullable(phases.get(pod))).asMap());
        }
        return Tree.of(pod, report);
    }

    private Tree adoption(Optional<AdoptionPhase> phase) {
        if (phase.isEmpty()) {
            return StandInCluster.parse("{\"disk\": {\"content\": \"EMPTY\"}, \"adoption\": {\"phase\": \"WAITING\"}}");
        }
        boolean hasMajority = IntStream.range(0, 3).filter(this::runs).count() > 1;
        List<String> states = IntStream.range(0, 3)
                .mapToObj(ordinal -> "\"%d\": \"%s\""
                        .formatted(
                                ordinal + 1,
                                !runs(ordinal)
                                        ? "STOPPED"
                                        : !hasMajority ? "LOOKING" : ordinal == 2 ? "LEADING" : "FOLLOWING"))
                .toList();
        return StandInCluster.parse("""
                {"znodes": 5, "disk": {"content": "DATA"}, "adoption": {"phase": "%s", "order": %s,
                 "old": {"servers": {%s}, "voters": [1, 2, 3], %s}}}
                """.formatted(
                        phase.get(),
                        PROPOSAL,
                        String.join(",", states),
                        hasMajority
                                ? "\"leader\": 3, \"lagMillis\": 1, \"coverage\": \"UNVERIFIED\""
                                : "\"coverage\": \"VERIFIED\""));
    }

    private boolean runs(int ordinal) {
        return cluster.get(StandInControllers.PODS + "/old-" + ordinal)
                .filter(pod -> pod.tree("status").has("podIP"))
                .isPresent();
    }

    /** From now on each JVM in a pod only prints this error, as if the pod had no memory for it. */
    public void refuseJava(String error) {
        refusal = Optional.of(error);
    }

    /** The output of a script in an old server's pod, or the rest of that of a member's program; empty if it fails. */
    Optional<String> run(String pod, List<String> command, PodChannels channels) throws IOException {
        if (command.equals(List.of("cat", ControlToken.FILE_IN_POD))) {
            return token.map(ControlToken::text);
        }
        if (command.getFirst().equals("head")) { // head -c BYTES /dev/zero
            for (int left = Integer.parseInt(command.get(2)); left > 0; left -= 1 << 10) {
                channels.send(1, new byte[Math.min(left, 1 << 10)]);
            }
            return Optional.of("");
        }
        if (command.contains("java") && refusal.isPresent()) {
            channels.send(2, refusal.get().getBytes(UTF_8));
            channels.failWith(SecondJvm.NO_MEMORY);
            return Optional.empty();
        }
        if (command.contains("java")) {
            StandInData.run(command, channels);
            return Optional.of("");
        }
        String script = command.get(2);
        int id = Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1)) + 1;
        if (script.contains("kill -KILL")) {
            channels.send(1, "\n".getBytes(UTF_8));
            return channels.read() < 0 ? Optional.empty() : Optional.of("");
        }
        Map<String, String> outputs = Map.of(
                "grep -qx java", "7 sh",
                "wc -c", "100",
                "ls -l /proc", "",
                "for path; do", "/data",
                "ls -lnd", "drwxrwxrwx 1000 1000 /data/version-2",
                "/dev/tcp", "version: 3.9.3\nZxid: 0x100000003\nMode: leader\nNode count: 5\n".repeat(2),
                "/proc/7/cmdline", "java\0/zoo.cfg\0",
                "/proc/7/environ", "",
                "/data/myid", id + "\n",
                "/zoo.cfg",
                        "dataDir=/data\nclientPort=2181\nserver.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888");
        return outputs.keySet().stream()
                .filter(String.join(" ", command)::contains)
                .findFirst()
                .map(outputs::get);
    }
}
