package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.operation.Stopwatch;
import io.arkeeper.cli.operation.adopt.AdoptResult;
import io.arkeeper.cli.operation.adopt.AdoptResult.Outcome;
import io.arkeeper.cli.operation.adopt.Adoption;
import io.arkeeper.cli.operation.adopt.OldCredentialFiles;
import io.arkeeper.cli.operation.adopt.kube.Journal.Step;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.adopt.AdoptionState;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldCredentials;
import io.arkeeper.core.adopt.OldServers;
import io.arkeeper.core.adopt.OldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves a running ensemble in: new members follow it, its Services move, its pods stop, and the members go on alone.
 *
 * @param dnsTtl how long an old pod's address may stay in caches
 */
record LiveMove(Move move, Duration dnsTtl) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration ENDPOINTS_DELAY = Duration.ofSeconds(2); // kube-proxy syncs at most once a second

    AdoptResult run() throws InterruptedException {
        Step step = move.journal().step();
        if (step == Step.NEW || step == Step.PREPARING) {
            follow();
            if (move.request().followOnly()) {
                return new AdoptResult(Outcome.FOLLOWING, following());
            }
            if (!move.listener()
                    .agrees("The switch stops %s for good, and writes pause for a few seconds. %s"
                            .formatted(move.old(), new ServiceMove(move).consequence()))) {
                throw new CommandFailure(
                                ExitCode.BAD_INPUT, "not confirmed; answer y, or add --yes to a script", following())
                        .namingWayBack();
            }
            move.journal().enter(Step.SWITCHING);
        } else if (move.request().followOnly()) {
            throw new CommandFailure(
                            ExitCode.ALREADY_RUNNING,
                            "the switch to %s has begun; continue without --follow-only, or go back with '%s'"
                                    .formatted(move.name(), move.command(" --abort")))
                    .namingWayBack();
        } else if (!move.members().isInstalled()) {
            installAgain();
        }
        switchOver();
        return finish();
    }

    /** After {@code uninstall}. Old servers that could start since may have writes that the members lack. */
    private void installAgain() throws InterruptedException {
        int voters = newSet().replicas();
        long claims = move.memberClaims().stream()
                .filter(claim -> claim.matches("datadir-" + Pattern.quote(newSet().name()) + "-[0-9]+"))
                .count();
        if (claims <= voters / 2
                || (move.oldSet().isPresent() && !move.blocker().isBlocked())) {
            throw new CommandFailure(
                            ExitCode.ALREADY_RUNNING,
                            "%s was uninstalled after the switch had begun, and %s; end this adoption with '%s'"
                                    .formatted(
                                            move.name(),
                                            claims <= voters / 2
                                                    ? "most of its claims are deleted"
                                                    : move.old() + " may run again",
                                            move.command(" --abort")))
                    .namingWayBack();
        }
        move.install(move.values(
                Map.of("servers", voters),
                move.journal().step() == Step.MOVED ? Map.of() : Map.of(Move.FOLLOWING, true)));
    }

    private String following() {
        return "%s follows %s, and serves clients at %s. Switch with '%s', or undo with --abort."
                .formatted(move.name(), move.old(), move.address(), move.command(""));
    }

    private StatefulSetView newSet() {
        return move.journal().newSet();
    }

    private void follow() throws InterruptedException {
        StatefulSetView old = move.oldSet().orElseThrow(this::noSet);
        RunningServers running = RunningServers.read(move.namespace(), old.name());
        running.unread().forEach(move::warn);
        Optional<String> obstacle = running.obstacle(old);
        if (obstacle.isPresent()) {
            throw new CommandFailure(ExitCode.NOT_RUNNING, obstacle.get());
        }
        OldServers servers = running.configuration(old);
        FollowOrder order = order(old, running);
        move.listener()
                .step("%s runs %d of %s; its newest snapshot has %,d bytes"
                        .formatted(
                                old.name(),
                                running.all().size(),
                                Plural.of(servers.all().size(), "server"),
                                running.snapshotBytes()));
        move.takeSettings(new OldSettings(running.settings()));
        ChartValues values = move.followingValues(servers);
        RenderedManifest manifest = move.installed()
                .filter(release -> release.isDeployed() && move.journal().step() != Step.NEW)
                .map(release -> RenderedManifest.of(release.manifest()))
                .orElseGet(() -> move.release().render(values));
        move.journal()
                .note("newSet", manifest.statefulSet().orElseThrow().object().asMap());
        check(old, running, manifest);
        move.journal().enter(Step.PREPARING);
        move.install(values);
        policies(old, servers)
                .forEach(policy -> move.namespace().createIfMissing(ApiResource.NETWORK_POLICIES, policy));
        new PodNames(move).prepare();
        Adoption adoption = move.awaitAdoption();
        requireFollowing(adoption, order);
        move.noteFollowing();
        compare(adoption, running);
    }

    private void compare(Adoption adoption, RunningServers running) throws InterruptedException {
        adoption.compare(
                id -> running.withId(id).flatMap(RunningServers.Server::reading),
                move.request().acceptLoss());
    }

    private void requireFollowing(Adoption adoption, FollowOrder order) throws InterruptedException {
        if (!adoption.follow(order)) {
            throw new CommandFailure(
                    ExitCode.NOT_RUNNING,
                    "%s has lost its majority; run the same command again once it serves".formatted(move.old()));
        }
    }

    private void check(StatefulSetView old, RunningServers running, RenderedManifest manifest) {
        List<String> problems =
                new ArrayList<>(new ServiceMove(move).plan(ClientServices.of(old, running.first()), newSet()));
        problems.addAll(new FirstChecks(move).misfits(newSet(), running));
        new OldSettings(running.settings()).obstacle().ifPresent(problems::add);
        if (running.lackLeader()) {
            problems.add(
                    "the servers of %s run, but have no leader; run the same command again once they serve, or add --volumes"
                            .formatted(old.name()));
        }
        if (!policies(old, running.configuration(old)).isEmpty()) {
            problems.addAll(move.namespace().missingPermissions(ApiResource.NETWORK_POLICIES, "create", "delete"));
        }
        int voters = running.configuration(old).voters().size();
        if (voters > old.replicas()) {
            problems.add(
                    "the ensemble has %d voters and %s only %d pods, so others could keep running; scale it, or use --servers"
                            .formatted(voters, old.name(), old.replicas()));
        }
        if (move.journal().step() == Step.NEW) {
            new FirstChecks(move).require(manifest, problems);
        } else if (!problems.isEmpty()) {
            throw new CommandFailure(ExitCode.CLUSTER_UNFIT, problems);
        }
        WayBack back = new WayBack(move);
        List<ServerData> servers = ServerData.read(move.namespace(), running);
        new FirstChecks(move).warnOfFullTree(manifest, running, servers);
        back.note(servers);
        back.obstacle().ifPresent(why -> move.warn(why + ", so there is no way back once its pods have stopped"));
    }

    private CommandFailure noSet() {
        List<String> sets = move.namespace().list(ApiResource.STATEFUL_SETS).stream()
                .map(Metadata::nameOf)
                .toList();
        return new CommandFailure(
                ExitCode.NOT_RUNNING,
                "there is no StatefulSet %s in %s (found: %s); if only its claims are left, add --volumes"
                        .formatted(
                                move.old(),
                                move.connection().place(),
                                sets.isEmpty() ? "none" : String.join(", ", sets)));
    }

    private static FollowOrder order(StatefulSetView old, RunningServers running) {
        OldCredentials credentials = OldCredentialFiles.read(
                new OldSettings(running.settings()), running.all().getFirst().container());
        return new FollowOrder(running.configuration(old), credentials, Map.of());
    }

    private List<Map<String, Object>> policies(StatefulSetView old, OldServers servers) {
        Set<Integer> ports = servers.all().stream()
                .flatMap(server -> Stream.of(server.quorumPort(), server.electionPort()))
                .collect(Collectors.toSet());
        return PeerPolicies.needed(
                move.name(), move.namespace().list(ApiResource.NETWORK_POLICIES), old, newSet(), ports);
    }

    /** Reads everything again, because the question may have been open for hours. */
    private void switchOver() throws InterruptedException {
        if (move.journal().step() == Step.MOVED) {
            redirect();
            move.blocker().blockNewPods();
            return;
        }
        Adoption adoption = move.awaitAdoption();
        RunningServers running = RunningServers.read(move.namespace(), move.old());
        AdoptionState state = adoption.state();
        Optional<StatefulSetView> old = move.oldSet().filter(_ -> !state.isSwitched());
        if (old.isPresent() && running.mayHaveMajority(state.old())) {
            requireComparable(old.get(), running, state);
        }
        Optional<StatefulSetView> serving =
                old.filter(set -> running.obstacle(set).isEmpty());
        if (serving.isPresent()) {
            moveClients(adoption, running, running.withAddresses(order(serving.get(), running)));
        } else {
            redirect();
        }
        move.journal().enter(Step.SWITCHING); // fails after an abort in the meantime
        move.blocker().blockNewPods();
        move.listener().step("%s can start no more pods, and keeps its claims".formatted(move.old()));
        new QuorumStop(move, adoption, running).switchOver();
        move.journal().enter(Step.MOVED);
    }

    /** An old ensemble that may still serve is stopped only after the comparison and the move of its clients. */
    private static void requireComparable(StatefulSetView old, RunningServers running, AdoptionState state) {
        Optional<String> obstacle = running.obstacle(old);
        boolean hidesLeader = running.hidden() > 0
                && state.oldLeader().flatMap(running::withId).isEmpty();
        if (obstacle.isPresent() || hidesLeader) {
            List<String> sentences = new ArrayList<>(
                    running.hidden() > 0 ? running.unread() : obstacle.stream().toList());
            sentences.add(
                    "%s may still serve, and cannot be compared with the members, so it was not stopped; fix that, and run the same command again"
                            .formatted(old.name()));
            throw new CommandFailure(ExitCode.NOT_RUNNING, sentences);
        }
    }

    /** A client that got an old pod's address from a cache after the switch would keep it until its session expires. */
    private void moveClients(Adoption adoption, RunningServers running, FollowOrder order) throws InterruptedException {
        PodNames names = new PodNames(move);
        if (!adoption.state().allFollow()) {
            names.restore();
        }
        requireFollowing(adoption, order);
        for (String pod : move.members().set().orElseThrow().podNames()) {
            move.namespace()
                    .await(
                            ApiResource.PODS,
                            pod,
                            "ready",
                            now -> now.map(PodView::of).filter(PodView::ready).isPresent());
        }
        compare(adoption, running);
        redirect();
        if (names.canMove()) {
            move.listener()
                    .step("waiting %d s for DNS caches; clients are served meanwhile".formatted(dnsTtl.toSeconds()));
        }
        if (!keepFollowing(adoption, names.canMove() ? dnsTtl.plus(ENDPOINTS_DELAY) : ENDPOINTS_DELAY)) {
            names.restore();
            new ServiceMove(move).restore();
            throw new CommandFailure(
                    ExitCode.NOT_RUNNING,
                    "a member lost its connection to the old leader, so %s was not stopped; run the same command again"
                            .formatted(move.old()));
        }
    }

    /** A member that answers late gets a second chance. */
    private static boolean keepFollowing(Adoption adoption, Duration time) throws InterruptedException {
        Stopwatch waiting = Stopwatch.sinceNow();
        int missed = 0;
        while (missed < 2 && (missed > 0 || waiting.elapsed().compareTo(time) < 0)) {
            Thread.sleep(POLL_INTERVAL);
            missed = adoption.state().allFollow() ? 0 : missed + 1;
        }
        return missed == 0;
    }

    private void redirect() {
        new ServiceMove(move).redirect();
        new PodNames(move).redirect();
    }

    private AdoptResult finish() throws InterruptedException {
        move.blocker().stopAll();
        for (String policy : PeerPolicies.names(move.name())) {
            move.namespace().remove(ApiResource.NETWORK_POLICIES, policy);
        }
        move.endFollowing();
        new ServiceMove(move).warnOfOldRelease();
        OldClaims claims = move.oldClaims();
        if (!claims.all().isEmpty() && new WayBack(move).obstacle().isEmpty()) {
            return new AdoptResult(
                    Outcome.ADOPTED,
                    "The old data stay in %s. To go back, and lose all later writes, %s."
                            .formatted(claims.names(), move.howToUndo()));
        }
        return new AdoptResult(Outcome.ADOPTED, Optional.empty());
    }
}
