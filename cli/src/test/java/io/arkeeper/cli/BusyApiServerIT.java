package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.testing.StandInCluster;
import io.arkeeper.cli.testing.StandInServer;
import io.arkeeper.cli.testing.StandInServer.Fault;
import io.arkeeper.cli.testing.StandInServer.Request;
import io.arkeeper.core.report.AdoptionPhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Commands that change something, with the real client and Helm against a stand-in API server. Each distinct request of
 * the command fails the first time, all in one run. The command must finish, leave the cluster as after a run without a
 * fault, and delete no pod or claim more often. The start of a program in a pod is never lost, because the command does not
 * repeat it. Helm repeats a request only after a 429, so each of its changes also fails in a run of its own.
 *
 * <p>These faults are not tested: Helm's reading requests and Helm in {@code adopt --volumes}, except for a 429; a 500
 * for Helm; a program that breaks off; a lost response of a member, and any connection to a member's port but the
 * first; an outage that lasts, except that of programs in the old pods during the switch of {@code adopt}. Neither are
 * {@code adopt --servers} and {@code --dependency}, {@code adopt --abort} after the switch or after {@code --volumes},
 * {@code restore --path} and {@code drill --load}.
 */
final class BusyApiServerIT {

    private static final String SETS = "/apis/apps/v1/namespaces/prod/statefulsets";
    private static final String HERE = "/api/v1/namespaces/prod";

    private static final Map<Change, Rehearsed> REHEARSED = new EnumMap<>(Change.class);

    /** These may stop before they change anything if a member does not answer, and are then run again. */
    private static final Set<Change> MAY_STOP =
            Set.of(Change.OLD_PASSWORDS, Change.RESYNC, Change.RECOVERY, Change.RESTORE, Change.SNAPSHOT, Change.DRILL);

    @TempDir
    private static Path directory;

    enum Change {
        INSTALLATION("install"),
        UPGRADE("upgrade --set heap=1G --yes"),
        LARGER_VOLUMES("upgrade --set storage=100Gi --yes"),
        SCALE("scale 5"),
        ROLL("roll"),
        REPLACEMENT("member replace 1 --new-volume --yes"),
        UNINSTALLATION("uninstall --delete-data --yes"),
        FOLLOWING("adopt old myzk --follow-only"),
        SWITCH("adopt old myzk --dns-ttl 0 --yes"),
        ABORT("adopt old myzk --abort --yes"),
        VOLUMES("adopt old myzk --volumes --yes"),
        COPIES("adopt old myzk --volumes --copy --yes"),
        APPLICATION("upgrade --set applications.solr.path=/solr --yes"),
        PASSWORD("application secret solr"),
        NEW_PASSWORD("application secret solr --new-password"),
        OLD_PASSWORDS("application secret solr --remove-old-passwords"),
        RESYNC("member resync 1"),
        RECOVERY("recover --yes"),
        RESTORE("restore --yes"),
        SNAPSHOT("backup now"),
        DRILL("drill --yes");

        private final String line;

        Change(String line) {
            this.line = line;
        }
    }

    /** The cluster before and after a run without a fault. */
    private record Rehearsed(StandInCluster before, StandInCluster after, Set<String> changesOfHelm) {}

    @ParameterizedTest
    @CsvSource({"REPLACEMENT, LOST", "ROLL, THROTTLED"})
    void eachOwnRequestFailsOnce(Change change, Fault fault) throws IOException {
        Rehearsed rehearsed = rehearsed(change);
        StandInCluster cluster = rehearsed.before().copy();
        Set<String> failed = ConcurrentHashMap.newKeySet();

        Function<Request, Optional<Fault>> faults = request -> Optional.of(fault)
                .filter(_ -> (!request.isOfHelm() || fault == Fault.THROTTLED)
                        && (fault != Fault.LOST || !request.path().endsWith("/exec"))
                        && failed.add(request.method() + request.target() + request.body()));

        Run run = run(change.line, cluster, faults);
        for (int known = 0; run.exitCode() != 0 && MAY_STOP.contains(change) && failed.size() > known; ) {
            assertThat(run.exitCode()).as(run.toString()).isNotEqualTo(ExitCode.UNEXPECTED);
            assertThat(outcome(cluster))
                    .as(run.toString())
                    .isEqualTo(outcome(rehearsed.before().copy()));
            known = failed.size();
            run = run(change.line, cluster, faults);
        }

        assertThat(run.exitCode()).as(run.toString()).isZero();
        assertThat(outcome(cluster)).isEqualTo(outcome(rehearsed.after()));
        assertThat(failed).anyMatch(request -> !request.startsWith("GET") || request.contains("/portforward"));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void eachOwnRequestFailsOnce_withEachFault(Change change) throws Exception {
        rehearsed(change);
        together(Stream.of(Fault.values())
                .<Callable<?>>map(fault -> () -> {
                    eachOwnRequestFailsOnce(change, fault);
                    return fault;
                })
                .toList());
    }

    /** Helm only logs that it could not record the end of an installation. */
    @Test
    void installCorrectsTheRecordThatHelmLeftPending() throws IOException {
        assertThat(finishes(
                        Change.INSTALLATION, "PUT " + HERE + "/secrets/sh.helm.release.v1.myzk.v1", Fault.UNAVAILABLE))
                .hasSize(1);
    }

    @Test
    void installContinuesAfterHelmCouldNotCreateAnObject() throws IOException {
        assertThat(finishes(Change.INSTALLATION, "POST " + HERE + "/configmaps", Fault.UNAVAILABLE))
                .hasSize(2)
                .first()
                .satisfies(stopped -> assertThat(stopped.err()).contains("no healthy upstream"));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(
            names = {
                "INSTALLATION",
                "UPGRADE",
                "LARGER_VOLUMES",
                "SCALE",
                "UNINSTALLATION",
                "FOLLOWING",
                "SWITCH",
                "ABORT"
            })
    void eachChangeOfHelmFailsInTurn(Change change) throws Exception {
        List<Callable<?>> runs = new ArrayList<>();
        for (String request : rehearsed(change).changesOfHelm()) {
            for (Fault fault : List.of(Fault.UNAVAILABLE, Fault.LOST)) {
                runs.add(() -> finishes(change, request, fault));
            }
        }
        assertThat(runs).isNotEmpty();
        together(runs);
    }

    /**
     * Lets one request of Helm fail, and runs the command again if it stops.
     */
    private static List<Run> finishes(Change change, String failing, Fault fault) throws IOException {
        Rehearsed rehearsed = rehearsed(change);
        StandInCluster cluster = rehearsed.before().copy();
        Set<String> seen = ConcurrentHashMap.newKeySet();
        List<Run> runs = new ArrayList<>();

        runs.add(run(
                change.line,
                cluster,
                request -> Optional.of(fault)
                        .filter(_ -> request.isOfHelm() && noteIn(seen, request).equals(failing))));
        if (runs.getFirst().exitCode() == ExitCode.CLUSTER_FAILED) {
            runs.add(run(change.line, cluster, _ -> Optional.empty()));
        }

        assertThat(seen).contains(failing);
        assertThat(runs.getLast().exitCode())
                .as("%s %s: %s", fault, failing, runs)
                .isZero();
        assertThat(outcome(cluster)).as("%s %s: %s", fault, failing, runs).isEqualTo(outcome(rehearsed.after()));
        return runs;
    }

    /** Adds the request's method and path, with one more apostrophe each time that they are the same. */
    private static String noteIn(Set<String> seen, Request request) {
        String name = request.method() + " " + request.path();
        while (!seen.add(name)) {
            name += "'";
        }
        return name;
    }

    private static void together(List<Callable<?>> runs) {
        try (ExecutorService threads = Executors.newFixedThreadPool(Fault.values().length)) {
            assertAll(runs.stream().map(threads::submit).toList().stream().map(run -> run::get));
        }
    }

    /** The last old server leads. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"old-[012]", "old-[01]", "old-2"})
    void theSwitchStopsNothingWhileMostOldServersOrTheirLeaderCannotBeRead(String pods) throws IOException {
        StandInCluster cluster = rehearsed(Change.SWITCH).before().copy();
        List<String> before = cluster.removed();

        Run refused = run(
                Change.SWITCH.line,
                cluster,
                request -> unreadable(pods).apply(request).filter(_ -> isSwitching(cluster)));

        assertThat(refused.exitCode()).as(refused.toString()).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(refused.err()).contains(" cannot be read (", "run the same command again");
        assertThat(cluster.removed()).isEqualTo(before);
        assertThat(run(Change.SWITCH.line, cluster, _ -> Optional.empty()).out())
                .contains("compared: ");
        assertThat(outcome(cluster)).isEqualTo(outcome(rehearsed(Change.SWITCH).after()));
    }

    @Tag("long")
    @Test
    void aSwitchThatHasStoppedTheOldFollowersGoesOn_althoughTheLeaderCannotBeRead() throws IOException {
        StandInCluster cluster = rehearsed(Change.SWITCH).before().copy();
        Run interrupted = run(
                Change.SWITCH.line + " --timeout 1",
                cluster,
                request -> Optional.of(Fault.UNAVAILABLE)
                        .filter(_ -> cluster.removed().contains("old-1")));
        assertThat(cluster.removed()).as(interrupted.toString()).containsExactly("old-0", "old-1");

        Run run = run(Change.SWITCH.line, cluster, unreadable("old-2"));

        assertThat(run.exitCode()).as(run.toString()).isZero();
        assertThat(cluster.members().phases()).containsOnly(AdoptionPhase.SWITCHED);
    }

    @Tag("long")
    @Test
    void restoreChecksTheCopiesOfAMemberThatAnswersOnlyAfterTheReplay() throws IOException {
        StandInCluster cluster = rehearsed(Change.RESTORE).before().copy();
        AtomicBoolean isReplayed = new AtomicBoolean();

        Run run = run(Change.RESTORE.line, cluster, request -> {
            if (request.path().endsWith("/exec")) {
                cluster.members().say("/copies", "{\"refusal\": \"no room\"}");
                isReplayed.set(true);
            }
            return Optional.of(Fault.UNAVAILABLE)
                    .filter(_ -> !isReplayed.get() && request.path().endsWith("-0/portforward"));
        });

        assertThat(run.err()).isEqualTo("error: myzk-zookeeper-0: no room. Nothing was changed\n");
        assertThat(cluster.members().data().orders()).isEmpty();
    }

    private static boolean isSwitching(StandInCluster cluster) {
        return cluster.get(HERE + "/configmaps/myzk-adoption")
                .filter(journal -> journal.textsByKey("data").toString().contains("SWITCHING"))
                .isPresent();
    }

    private static Function<Request, Optional<Fault>> unreadable(String pods) {
        return request ->
                Optional.of(Fault.UNAVAILABLE).filter(_ -> request.path().matches(".*/" + pods + "/exec"));
    }

    /** What was deleted, the members' phases and orders, and all objects but Helm's records. */
    private static List<String> outcome(StandInCluster cluster) {
        List<String> lines = new ArrayList<>(List.of(
                "deleted " + cluster.removed(),
                "phases " + cluster.members().phases(),
                "orders " + cluster.members().data().orders()));
        Stream.of("/api", "/apis")
                .flatMap(root -> cluster.below(root).entrySet().stream())
                .filter(object -> !object.getKey().contains("/sh.helm.release."))
                .forEach(object -> lines.add("%s %s %s %d"
                        .formatted(
                                object.getKey(),
                                new TreeSet<>(object.getValue()
                                        .tree("metadata")
                                        .tree("annotations")
                                        .keys()),
                                new TreeSet<>(object.getValue().tree("data").keys()),
                                object.getValue().tree("spec").asMap().hashCode())));
        lines.add("Helm "
                + HelmRelease.newestOf(cluster.below(HERE + "/secrets").entrySet().stream()
                                .filter(secret -> secret.getKey().contains("/sh.helm.release."))
                                .map(Map.Entry::getValue)
                                .toList())
                        .map(release -> release.status() + release.values()));
        return lines;
    }

    private static Rehearsed rehearsed(Change change) throws IOException {
        if (!REHEARSED.containsKey(change)) {
            StandInCluster before = before(change);
            StandInCluster after = before.copy();
            Set<String> changesOfHelm = ConcurrentHashMap.newKeySet();
            Run run = run(change.line, after, request -> {
                if (request.isOfHelm() && !request.method().equals("GET")) {
                    noteIn(changesOfHelm, request);
                }
                return Optional.empty();
            });
            assertThat(run.exitCode()).as(run.toString()).isZero();
            assertThat(outcome(after)).isNotEqualTo(outcome(before));
            REHEARSED.put(change, new Rehearsed(before, after, changesOfHelm));
        }
        return REHEARSED.get(change);
    }

    private static StandInCluster before(Change change) throws IOException {
        StandInCluster cluster = switch (change) {
            case INSTALLATION -> new StandInCluster();
            case FOLLOWING, VOLUMES, COPIES -> withOldServers();
            case PASSWORD -> rehearsed(Change.APPLICATION).after().copy();
            case NEW_PASSWORD -> rehearsed(Change.PASSWORD).after().copy();
            case OLD_PASSWORDS -> rehearsed(Change.NEW_PASSWORD).after().copy();
            case RECOVERY -> rehearsed(Change.SCALE).after().copy();
            case SWITCH, ABORT -> rehearsed(Change.FOLLOWING).after().copy();
            default -> rehearsed(Change.INSTALLATION).after().copy();
        };
        if (change == Change.REPLACEMENT) {
            cluster.node(1, "Unknown");
        } else if (change == Change.RECOVERY) {
            cluster.members().data().loseQuorum();
        }
        return cluster;
    }

    private static StandInCluster withOldServers() {
        StandInCluster cluster = new StandInCluster();
        String ports = "selector: {app: old}, ports: [{name: client, port: 2181}]";
        cluster.put(HERE + "/services/old", "spec: {%s}".formatted(ports));
        cluster.put(HERE + "/services/old-headless", "spec: {clusterIP: None, %s}".formatted(ports));
        cluster.put(SETS + "/old", """
                    spec:
                      replicas: 3
                      serviceName: old-headless
                      selector: {matchLabels: {app: old}}
                      template:
                        metadata: {labels: {app: old}}
                        spec: {containers: [{name: zookeeper, volumeMounts: [{name: data, mountPath: /data}]}]}
                      volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 1Gi}}}}]
                    """);
        return cluster;
    }

    private static Run run(String line, StandInCluster cluster, Function<Request, Optional<Fault>> faults)
            throws IOException {
        Path state = Files.createTempDirectory(directory, "run");
        try (StandInServer server = new StandInServer(cluster, faults)) {
            return Run.of(
                    Run.withKubeconfig(state, server.kubeconfig(state)),
                    (line.matches(".*--timeout.*|drill.*") ? line : line + " --timeout 20").split(" "));
        }
    }
}
