package io.arkeeper.systemtest.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.PodNetwork;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.pod.PodState;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.io.Directories;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.HealingReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.systemtest.disk.SmallVolumes;
import io.arkeeper.testing.ClientFiles;
import io.arkeeper.testing.TestAuthority.Issued;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A release {@code zk} of the chart with members on 127.0.211.N. It can cause faults, and all waiting has a deadline.
 */
public final class TestEnsemble implements AutoCloseable {

    public static final PodNetwork LOOPBACK = TestRelease.WITH_DEFAULT_TICKS.network();

    public static final Duration DEADLINE = Duration.ofSeconds(60);

    private static final Duration QUESTION = Duration.ofSeconds(1);
    private static final Duration SEVERAL_ELECTIONS = Duration.ofSeconds(8); // with the start of a server before them
    private static final int HTTP = 8080;

    private final TestPods pods;
    private final String manifest;
    private Map<String, String> memberProperties;

    private TestEnsemble(TestPods pods, String manifest) {
        this.pods = pods;
        this.manifest = manifest;
        this.memberProperties = pods.release().memberProperties();
    }

    /** An ensemble that is not started yet. */
    public static TestEnsemble of(Path root, TestRelease release) {
        return of(root, release, QuickMember.DISTRIBUTION);
    }

    public static TestEnsemble of(Path root, TestRelease release, MemberDistribution member) {
        String manifest = release.manifest();
        return new TestEnsemble(
                new TestPods(release.read(manifest), member, new InstanceDirectory(root), release.network()), manifest);
    }

    /** Started, all members ready. */
    public static TestEnsemble started(Path root, TestRelease release) {
        return of(root, release).start();
    }

    /** The same with another distribution of the member. */
    public static TestEnsemble started(Path root, TestRelease release, MemberDistribution member) {
        return of(root, release, member).start();
    }

    private TestEnsemble start() {
        return startedBy(() -> {
            pods.start();
            awaitReady();
        });
    }

    /** No test can close an ensemble whose start failed, and its members would hold the ports of the next tests. */
    private TestEnsemble startedBy(Runnable steps) {
        try {
            steps.run();
            return this;
        } catch (RuntimeException | AssertionError e) {
            pods.close();
            throw e;
        }
    }

    /** The same with the usual values. */
    public static TestEnsemble started(Path root, int servers) {
        return started(root, TestRelease.of(servers));
    }

    /** The same with other values of the chart. */
    public static TestEnsemble started(Path root, int servers, String moreValues) {
        return started(root, TestRelease.of(servers).with(moreValues));
    }

    /** Has pods and names for {@code most} members; the first {@code servers} are started and ready. */
    public static TestEnsemble started(Path root, int servers, int most) {
        return started(root, servers, TestRelease.of(most), _ -> {});
    }

    /** The same in another network and on small volumes, if given. */
    public static TestEnsemble started(
            Path root, int servers, int most, Optional<? extends PodNetwork> network, Optional<SmallVolumes> volumes) {
        return started(root, servers, most, network, volumes, "{}");
    }

    /** The same with other values of the chart. */
    public static TestEnsemble started(
            Path root,
            int servers,
            int most,
            Optional<? extends PodNetwork> network,
            Optional<SmallVolumes> volumes,
            String moreValues) {
        return started(root, servers, most, network, ensemble -> volumes.ifPresent(ensemble::mount), moreValues);
    }

    /** @param mount gives the pods their volumes before they start */
    public static TestEnsemble started(
            Path root,
            int servers,
            int most,
            Optional<? extends PodNetwork> network,
            Consumer<TestEnsemble> mount,
            String moreValues) {
        TestRelease release = TestRelease.of(most).with(moreValues);
        return started(root, servers, network.isPresent() ? release.in(network.get()) : release, mount);
    }

    /** Has pods and names for all members of the release; the first {@code servers} are started and ready. */
    public static TestEnsemble started(Path root, int servers, TestRelease release) {
        return started(root, servers, release, _ -> {});
    }

    private static TestEnsemble started(Path root, int servers, TestRelease release, Consumer<TestEnsemble> mount) {
        TestEnsemble ensemble = of(root, release);
        ensemble.scale(servers);
        mount.accept(ensemble);
        return ensemble.startedBy(() -> {
            ensemble.names().subList(0, servers).forEach(ensemble.pods::start);
            ensemble.awaitReady(servers);
        });
    }

    public void mount(SmallVolumes volumes) {
        try {
            for (String pod : names()) {
                volumes.mount(pods.data(pod));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Changes only the wanted number of members: no pod is started or stopped. */
    public void scale(int servers) {
        pods.change("ensemble.properties", "servers=%d\n".formatted(servers));
    }

    /** The same with observers. */
    public void scale(int servers, int observers) {
        pods.change("ensemble.properties", "servers=%d\nobservers=%d\n".formatted(servers, observers));
    }

    /** Waits until exactly these pods are observers according to each voter. */
    public void awaitObservers(String... observers) {
        Set<String> wanted = Set.of(observers);
        for (String pod : pods.release().voters()) {
            eventually(
                    pod + " knows observers " + wanted,
                    () -> ask(pod).flatMap(MemberReport::config)
                            .filter(config -> config.observers().stream()
                                    .map(id -> config.seats().get(id).podName())
                                    .collect(Collectors.toSet())
                                    .equals(wanted)));
        }
    }

    /** Waits until a member reports that it is ready in a role. */
    public void awaitRole(String pod, ServerRole role) {
        eventually(
                pod + " is a ready " + role.label(),
                () -> ask(pod).filter(view -> view.ready() && view.role() == role));
    }

    /** Waits until the first {@code servers} pods are ready, regardless of the others. */
    public void awaitReady(int servers) {
        List<String> wanted = names().subList(0, servers);
        pods.await(
                "the first %d are ready".formatted(servers),
                DEADLINE,
                all -> all.stream()
                        .filter(status -> wanted.contains(status.pod()))
                        .allMatch(PodStatus::isReady));
    }

    /** The properties that members read when they start. */
    public Map<String, String> memberProperties() {
        return memberProperties;
    }

    /** Changes only the properties that members read when they start: no pod is restarted. */
    public void changeMemberProperties(UnaryOperator<Map<String, String>> change) {
        memberProperties = Map.copyOf(change.apply(memberProperties));
        String text = memberProperties.entrySet().stream()
                .map(entry -> "%s=%s\n".formatted(entry.getKey(), entry.getValue()))
                .sorted()
                .collect(Collectors.joining());
        pods.change("member.properties", text);
    }

    /** Waits until the first {@code servers} pods have started, and the others have ended. */
    public void awaitSettled(int servers) {
        List<String> wanted = names().subList(0, servers);
        pods.await(
                "only the first %d run".formatted(servers),
                DEADLINE,
                all -> all.stream()
                        .allMatch(status -> wanted.contains(status.pod())
                                ? status.state() == PodState.RUNNING || status.state() == PodState.READY
                                : !status.state().hasProcess()));
    }

    /** Waits until the first {@code servers} pods are the voters according to each of them. */
    public void awaitVoters(int servers) {
        Set<MemberId> wanted =
                IntStream.range(0, servers).mapToObj(MemberId::ofOrdinal).collect(Collectors.toSet());
        for (String pod : names().subList(0, servers)) {
            eventually(
                    pod + " knows voters " + wanted,
                    () -> ask(pod).filter(MemberReport::ready)
                            .filter(view -> view.config()
                                    .map(EnsembleConfig::voters)
                                    .filter(wanted::equals)
                                    .isPresent()));
        }
    }

    /** Waits until the leader's configuration has the expected number of voters, and returns the leader. */
    public String awaitVoterCount(String what, IntPredicate expected) {
        return eventually(
                what,
                () -> leaderNow()
                        .filter(pod -> ask(pod).flatMap(MemberReport::config)
                                .filter(config -> expected.test(config.voters().size()))
                                .isPresent()));
    }

    /** The response of a member at {@code /api/v1/ensemble}. */
    public Tree membership(String pod) {
        return said(pod, "ensemble");
    }

    /** The response of a member at {@code /api/v1/member}. */
    public Tree member(String pod) {
        return said(pod, "member");
    }

    private Tree said(String pod, String subject) {
        return eventually(pod + " answers about the " + subject, () -> {
            HttpGet.Answer answer = HttpGet.from(pods.address(pod), HTTP, "/api/v1/" + subject, QUESTION);
            return answer.isSuccess()
                    ? Optional.of(Tree.of(subject, JSON.std.mapFrom(answer.body())))
                    : Optional.empty();
        });
    }

    /** Waits until the reason for the leader's next step contains {@code words}. */
    public String awaitStep(String leader, String words) {
        return eventually(
                leader + " says '" + words + "'",
                () -> membership(leader).tree("step").text("reason").filter(reason -> reason.contains(words)));
    }

    /** The log of a pod, including former processes. */
    public String log(String pod) {
        try {
            return Files.readString(pods.directory().log(pod));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether one of a pod's processes has, according to its log. */
    public boolean hasRunOutOfMemory(String pod) {
        return log(pod).contains(OutOfMemoryError.class.getName());
    }

    /** Whether one of a pod's processes has ended for that reason. Its restart would hide it. */
    public boolean hasFailedToApply(String pod) {
        return log(pod).contains(LogSentence.APPLY_FAILED.text());
    }

    /** Whether one of a pod's processes has logged that its digest is not the leader's, or has refused clients. */
    public boolean hasHadDifferingData(String pod) {
        return log(pod).contains(LogSentence.DATA_DIFFER.text())
                || log(pod).contains(LogSentence.REFUSES_CLIENTS.text());
    }

    /** Whether one of a pod's processes has reported that acknowledged writes are lost. */
    public boolean hasReportedLostWrites(String pod) {
        return log(pod).contains(LogSentence.WRITES_LOST.text());
    }

    /** How many repairs of their own a pod's processes have logged. */
    public long repairs(String pod) {
        return repairLines(pod).size();
    }

    public List<String> repairLines(String pod) {
        return log(pod).lines()
                .filter(line -> line.contains(LogSentence.REPAIRED.text()))
                .toList();
    }

    /** What {@code arkeeper member check} reads from a pod's volume. */
    public DatabaseState check(String pod) throws IOException {
        return DatabaseLocator.named(pods.data(pod), Optional.empty())
                .orElseThrow()
                .read();
    }

    public DatabaseFiles files(String pod) {
        return Layout.MEMBER.below(pods.data(pod)).files();
    }

    public HealingReport healing(String pod) {
        return awaitHealing(pod, "answers", _ -> true);
    }

    /** Waits until what a member says about its damage and repairs is as expected. */
    public HealingReport awaitHealing(String pod, String what, Predicate<HealingReport> expected) {
        return eventually(
                pod + " " + what, () -> ask(pod).flatMap(MemberReport::healing).filter(expected));
    }

    /** The manifest that Helm rendered, with the added Secrets. */
    public String manifest() {
        return manifest;
    }

    public TestPods pods() {
        return pods;
    }

    public List<String> names() {
        return pods.pods();
    }

    /** The pods that have a process. */
    public List<String> running() {
        return statuses().stream()
                .filter(status -> status.state().hasProcess())
                .map(PodStatus::pod)
                .toList();
    }

    public String pod(int ordinal) {
        return names().get(ordinal);
    }

    public void awaitReady() {
        pods.awaitReady(DEADLINE);
    }

    /** Waits until these pods are ready, and fails as soon as one of them has crashed or has refused its volume. */
    public void awaitStart(List<String> some) {
        boolean hasFailed = eventually(some + " are ready", () -> {
            List<PodStatus> now = some.stream().map(pods::status).toList();
            boolean failed = now.stream().anyMatch(this::hasFailed);
            return failed || now.stream().allMatch(this::isReadyNow) ? Optional.of(failed) : Optional.empty();
        });
        if (hasFailed) {
            throw new AssertionError("a member does not start:%n%s".formatted(new EnsembleDiagnosis(this).text()));
        }
    }

    /** A pod counts as ready until two probes have failed, which can outlast a short pause and the election after it. */
    private boolean isReadyNow(PodStatus status) {
        return status.isReady()
                && HttpGet.from(pods.address(status.pod()), HTTP, "/readyz", QUESTION)
                        .isSuccess();
    }

    private boolean hasFailed(PodStatus status) {
        return status.restarts() > 0
                || (status.state() == PodState.RUNNING
                        && ask(status.pod())
                                .filter(report -> report.state().equals("BROKEN"))
                                .isPresent());
    }

    /** The connect string for all members. */
    public String clients() {
        return pods.connectString();
    }

    public String clientsOf(String pod) {
        return pods.address(pod) + ":" + pods.port("client");
    }

    public Optional<MemberReport> ask(String pod) {
        return MemberReports.ask(pods.address(pod), HTTP, QUESTION);
    }

    /** A session with a timeout that is long enough for slow machines. */
    public static ZooKeeper connect(String servers) throws IOException {
        return CheckedWrites.connect(servers);
    }

    /** The pod that currently reports that it leads. */
    public Optional<String> leaderNow() {
        return leaderAmong(names());
    }

    /** The one of these pods that currently reports that it leads. */
    public Optional<String> leaderAmong(List<String> candidates) {
        return candidates.parallelStream() // each may respond slowly
                .filter(pod -> ask(pod).filter(view -> view.role() == ServerRole.LEADER)
                        .isPresent())
                .findAny();
    }

    /** Waits until one of these pods reports that it leads. */
    public String awaitLeader(List<String> candidates) {
        return eventually("one of " + candidates + " leads", () -> leaderAmong(candidates));
    }

    /** The same by the probes, because reports are only for members once TLS is required. */
    public String awaitLeaderByProbes(List<String> candidates) {
        return eventually(
                "one of " + candidates + " leads",
                () -> candidates.stream()
                        .filter(pod -> HttpGet.from(pods.address(pod), HTTP, "/readyz", QUESTION)
                                .body()
                                .startsWith("leads "))
                        .findFirst());
    }

    /** The text with which a member answers its liveness probe. */
    public String liveness(String pod) {
        return HttpGet.from(pods.address(pod), HTTP, "/livez", QUESTION).body();
    }

    /** Waits for a leader that is ready, and returns its pod. */
    public String leader() {
        return eventually(
                "a member leads",
                () -> names().stream()
                        .filter(pod -> ask(pod).filter(view -> view.ready() && view.role() == ServerRole.LEADER)
                                .isPresent())
                        .findFirst());
    }

    public String anyFollower() {
        String leader = leader();
        return names().stream().filter(pod -> !pod.equals(leader)).findFirst().orElseThrow();
    }

    /** Waits until another pod than {@code former} leads. */
    public String leaderOtherThan(String former) {
        return eventually(
                "a member other than " + former + " leads",
                () -> names().stream()
                        .filter(pod -> !pod.equals(former))
                        .filter(pod -> ask(pod).filter(view -> view.ready() && view.role() == ServerRole.LEADER)
                                .isPresent())
                        .findFirst());
    }

    /**
     * Kills the leader, and waits until another leads and all serve. It starts again only after the election, which it could
     * otherwise win or help with.
     */
    public void loseLeader() {
        String leader = leader();
        pods.kill(leader, false);
        leaderOtherThan(leader);
        awaitEnd(leader);
        pods.start(leader);
        awaitReady();
    }

    /** The certificate that the chart generated for clients, as files in a new directory. */
    public ClientFiles clientFiles(Path directory) throws IOException {
        Map<String, String> made = pods.release().configMaps().get("Secret zk-zookeeper-tls-client");
        return ClientFiles.write(directory, new Issued(made.get("tls.crt"), made.get("tls.key")), made.get("ca.crt"));
    }

    /** Waits until the reason that a member reports contains {@code words}. */
    public String awaitReason(String pod, String words) {
        return eventually(
                pod + " says '" + words + "'",
                () -> ask(pod).map(MemberReport::reason).filter(reason -> reason.contains(words)));
    }

    private <T> T eventually(String what, Callable<Optional<T>> question) {
        try {
            return await(what)
                    .atMost(DEADLINE)
                    .pollInterval(Duration.ofMillis(50))
                    .until(question, Optional::isPresent)
                    .orElseThrow();
        } catch (ConditionTimeoutException e) {
            throw new ConditionTimeoutException(
                    "not within %ds: %s%n%s".formatted(DEADLINE.toSeconds(), what, new EnsembleDiagnosis(this).text()),
                    e);
        }
    }

    /** Waits until a pod's process has ended. */
    public void awaitEnd(String pod) {
        pods.await(
                pod + " has ended",
                DEADLINE,
                all -> all.stream()
                        .filter(status -> status.pod().equals(pod))
                        .noneMatch(status -> status.state().hasProcess()));
    }

    /** Ends the pods beyond the first {@code servers}, all at once, as a StatefulSet that is scaled down does. */
    public void stopBeyond(int servers) {
        List<String> surplus = names().subList(servers, names().size());
        surplus.parallelStream().forEach(pods::stop);
        surplus.forEach(this::awaitEnd);
    }

    /** The number of restarts by pod. */
    public Map<String, Integer> restarts() {
        return statuses().stream().collect(Collectors.toMap(PodStatus::pod, PodStatus::restarts));
    }

    /** Stops a pod, which is not restarted. */
    public void stop(String pod) {
        pods.stop(pod);
        awaitEnd(pod);
    }

    public void stopAll() {
        pods.stop();
    }

    /** Waits until a pod has exited with this code, and returns its last message. */
    public String awaitExit(String pod, int code) {
        pods.await(
                pod + " exits with " + code,
                DEADLINE,
                all -> all.stream()
                        .anyMatch(status -> status.pod().equals(pod)
                                && status.lastExit().isPresent()
                                && status.lastExit().getAsInt() == code));
        return pods.status(pod).lastMessage().orElse("");
    }

    /** Empties a stopped pod's volume, as a new claim would be. */
    public void wipe(String pod) throws IOException {
        assertThat(pods.status(pod).state().hasProcess()).isFalse();
        Path volume = pods.data(pod);
        try (Stream<Path> files = Files.walk(volume)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!file.equals(volume)) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Copies a stopped pod's volume, as a volume snapshot does. The copy replaces this pod's previous one. */
    public void copyVolume(String pod) throws IOException {
        assertThat(pods.status(pod).state().hasProcess()).isFalse();
        snapshotVolume(pod);
    }

    /** The same for a pod that runs, while no client writes. */
    public void snapshotVolume(String pod) throws IOException {
        Directories.delete(copyOf(pod));
        copy(pods.data(pod), Files.createDirectories(copyOf(pod)));
    }

    /** Gives a stopped pod's volume the content that {@link #copyVolume} saw. */
    public void putBackVolume(String pod) throws IOException {
        wipe(pod);
        copy(copyOf(pod), pods.data(pod));
    }

    private Path copyOf(String pod) {
        return pods.directory().root().resolve("copies").resolve(pod);
    }

    private static void copy(Path from, Path to) {
        Tool.of("cp", "--archive", "--no-target-directory", from.toString(), to.toString())
                .ok();
    }

    public RecordFile recordFile() {
        return new RecordFile(pods.directory().ensembleRecord());
    }

    /** Waits until the leader has recorded this transaction or a later one, which can take ten seconds. */
    public RecordFile.Content awaitRecord(long zxid) {
        return eventually(
                "the record reaches " + Zxid.text(zxid),
                () -> recordFile().read().filter(content -> content.zxid() >= zxid));
    }

    /** Waits until the record is of the leader's ensemble and term. */
    public RecordFile.Content awaitRecordOfTerm() {
        return eventually(
                "the record is of the leader's term",
                () -> leaderNow()
                        .flatMap(this::ask)
                        .flatMap(leader -> recordFile().read().filter(content -> content.isOfTerm(leader))));
    }

    /** Waits until these pods answer, and fails if one of them leads or is ready in the time that several elections take. */
    public void assertNoneServes(List<String> some) {
        some.forEach(this::member);
        await().during(SEVERAL_ELECTIONS)
                .atMost(DEADLINE)
                .failFast(() -> assertThat(some.stream().flatMap(pod -> ask(pod).stream()))
                        .withFailMessage(
                                () -> "one of %s serves:%n%s".formatted(some, new EnsembleDiagnosis(this).text()))
                        .noneMatch(report -> report.ready() || report.role() == ServerRole.LEADER))
                .until(() -> true);
    }

    /** Waits until all pods serve under one leader, and compares their znodes. No client may write meanwhile. */
    public void assertAllServe(ZnodeDump expected) {
        awaitVoters(names().size());
        eventually(
                "exactly one member leads",
                () -> Optional.of(names().stream()
                                .flatMap(pod -> ask(pod).stream())
                                .filter(report -> report.role() == ServerRole.LEADER)
                                .count())
                        .filter(leaders -> leaders == 1));
        for (String pod : names()) {
            assertThat(ZnodeDump.of(clientsOf(pod)).differencesFrom(expected))
                    .as("the znodes of %s", pod)
                    .isEmpty();
        }
    }

    /** Exchanges the volumes of two stopped pods. */
    public void swapDisks(String one, String other) throws IOException {
        Path temporary = pods.data(one).resolveSibling("swapping");
        Files.move(pods.data(one), temporary);
        Files.move(pods.data(other), pods.data(one));
        Files.move(temporary, pods.data(other));
    }

    public List<PodStatus> statuses() {
        return pods.statuses();
    }

    @Override
    public void close() {
        pods.close();
    }

    /** The total of {@link MetricsPage#sum} over all members. */
    public double sum(String metric) {
        return statuses().stream()
                .mapToDouble(pod -> MetricsPage.of(pod.address()).sum(metric))
                .sum();
    }
}
