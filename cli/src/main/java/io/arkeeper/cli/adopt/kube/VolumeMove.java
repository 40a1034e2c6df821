package io.arkeeper.cli.adopt.kube;

import io.arkeeper.cli.adopt.kube.Journal.Step;
import io.arkeeper.cli.command.CommandFailure;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.kube.RenderedManifest;
import io.arkeeper.cli.local.Plural;
import io.arkeeper.cli.local.release.ChartValues;
import io.arkeeper.cli.local.release.Tree;
import io.arkeeper.core.adopt.OldSettings;
import io.arkeeper.core.volumes.VolumeChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Moves the volumes of an ensemble in: stops it, checks them, binds or copies them to the members' claims, installs.
 *
 * @param replicas how many servers the user says that it last had
 */
record VolumeMove(Move move, Optional<Integer> replicas) {

    void run() throws InterruptedException {
        Journal journal = move.journal();
        if (journal.step() == Step.NEW) {
            begin();
        }
        if (journal.step() == Step.PREPARING) {
            new PodNames(move).prepare();
            stopOldServers();
            VolumePlan plan = journal.facts().has("plan") ? plan() : inspect();
            prepare(plan, newSet(plan));
            journal.enter(Step.MOVED);
        }
        requireClaims(plan(), newSet(plan()));
        if (journal.mode().isForParent()) {
            leaveToParent();
        } else {
            install();
        }
        move.say(
                copies()
                        ? "The old claims are unchanged. To go back, and lose all later writes, %s."
                                .formatted(move.wayBack())
                        : "Its volumes have the reclaim policy Retain. To give them back, %s."
                                .formatted(move.wayBack()));
    }

    private void install() throws InterruptedException {
        move.install(values(plan()));
        new ServiceMove(move).redirect();
        new PodNames(move).redirect();
        move.release().untilItServes(move.request().timeout());
        move.say("It has %s, for the volumes of %s; '%s' changes that."
                .formatted(Plural.of(plan().servers(), "voter"), move.old(), move.line("scale NUMBER")));
        new ServiceMove(move).warnOfOldRelease();
    }

    /** Kubernetes cannot change a StatefulSet's selector and claims, so Helm must create it again. */
    private void leaveToParent() throws InterruptedException {
        if (move.fence().isRaised()) {
            move.namespace().remove(Kind.STATEFUL_SET, move.old());
        }
        move.say(
                "The claims are ready. Now run 'helm upgrade %s' with this chart as the dependency, and these values for it: %s"
                        .formatted(move.name(), Trees.json(new TreeMap<>(plan().required(copies())))));
    }

    private void begin() throws InterruptedException {
        OldClaims claims = oldClaims();
        Optional<OldSet> old = move.oldSet();
        RunningServers running = RunningServers.read(move.namespace(), move.old());
        if (running.all().isEmpty()) {
            move.warn(
                    "the old servers' settings cannot be read; if they had another tickTime or jute.maxbuffer, set tickTimeMs or limits.requestBytes");
        } else {
            move.takeSettings(new OldSettings(running.settings()));
        }
        RenderedManifest manifest = move.release().render(values(expected(claims)));
        Tree newSet = manifest.statefulSet().orElseThrow();
        expected(claims).requireFit(newSet, copies());
        FirstChecks checks = new FirstChecks(move);
        List<String> problems = new ArrayList<>(checks.misfits(newSet, running));
        old.filter(_ -> !move.journal().mode().isForParent())
                .ifPresent(set -> problems.addAll(
                        new ServiceMove(move).plan(ClientServices.of(set, running.settings()), newSet)));
        checks.require(manifest, problems);
        if (!copies() && claims.all().stream().anyMatch(new Rebinding(move.namespace())::ignoresFsGroup)) {
            move.warn(
                    "hostPath and NFS volumes ignore fsGroup; if the old servers had another user than the members, as"
                            + " Bitnami's have, add --copy");
        }
        move.confirm("This stops %s for good, and %s %s to %s. No client is served until its members have started."
                .formatted(move.old(), copies() ? "copies" : "gives", claims.names(), move.name()));
        if (!running.all().isEmpty()) {
            pods(newSet).tryOut();
            move.journal()
                    .note(
                            "replicas",
                            Math.max(
                                    1,
                                    running.all().getFirst().process().servers().size()));
        }
        move.journal().enter(Step.PREPARING);
    }

    /** The plan as far as it is known before the volumes are read. */
    private VolumePlan expected(OldClaims claims) {
        int old = replicas.or(() -> move.oldSet().map(OldSet::replicas).filter(number -> number > 0))
                .orElse(claims.byServer().lastKey() + 1);
        return new VolumePlan(VolumeChoice.serversFor(old), claims.byServer());
    }

    private OldClaims oldClaims() {
        List<Tree> all = move.namespace().list(Kind.CLAIM);
        OldClaims claims = OldClaims.find(move.old(), move.oldSet(), all);
        if (claims.all().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.NOT_RUNNING,
                    "%s has no bound volume claim in %s, expected one like data-%s-0; found: %s"
                            .formatted(
                                    move.old(),
                                    move.connection().place(),
                                    move.old(),
                                    all.isEmpty()
                                            ? "none"
                                            : all.stream().map(Trees::name).collect(Collectors.joining(", "))));
        }
        return claims;
    }

    private void stopOldServers() throws InterruptedException {
        move.fence().raise();
        move.fence().stopAll();
        for (Tree pod : OldSet.pods(move.namespace(), move.old())) {
            move.namespace().await(Kind.POD, Trees.name(pod), "deleted", Optional::isEmpty);
        }
        move.stepLog().tell("%s is stopped".formatted(move.old()));
    }

    private VolumePlan inspect() throws InterruptedException {
        OldClaims claims = oldClaims();
        Map<Integer, List<List<String>>> names = new TreeMap<>();
        claims.byServer()
                .forEach((server, own) ->
                        names.put(server, List.of(own.stream().map(Trees::name).toList())));
        move.stepLog().tell("checking the volumes");
        SortedMap<Integer, Tree> reports = pods(newSet(expected(claims))).run("inspect", names);
        reports.forEach((server, report) -> move.stepLog()
                .tell(String.join(", ", names.get(server).getFirst()) + ": " + VolumePlan.sentence(report)));
        Optional<Integer> size =
                replicas.or(() -> move.journal().facts().number("replicas").map(Math::toIntExact));
        VolumePlan plan =
                VolumePlan.of(claims, reports, size.map(OptionalInt::of).orElseGet(OptionalInt::empty), copies());
        Tree newSet = newSet(plan);
        List<String> used = plan.all().stream().map(Trees::name).toList();
        if (copies() && used.stream().anyMatch(claim -> FirstChecks.isClaimOf(Trees.name(newSet), claim))) {
            throw new CommandFailure(
                    ExitCode.CLUSTER_UNFIT,
                    "the copies need the names of the old claims; run --abort and choose another NAME");
        }
        claims.all().stream()
                .map(Trees::name)
                .filter(claim -> !used.contains(claim))
                .forEach(claim -> leave(claim, newSet));
        if (!copies()) {
            move.journal()
                    .note(
                            "reclaimPolicies",
                            plan.all().stream()
                                    .map(Rebinding::volume)
                                    .collect(Collectors.toMap(
                                            volume -> volume, new Rebinding(move.namespace())::reclaimPolicy)));
        }
        move.journal().note("plan", plan.asMap());
        move.journal().note("newSet", newSet.asMap());
        move.journal().enter(Step.PREPARING);
        return plan;
    }

    private void leave(String claim, Tree newSet) {
        if (FirstChecks.isClaimOf(Trees.name(newSet), claim)) {
            throw new CommandFailure(
                    ExitCode.CLUSTER_UNFIT,
                    "%s is not used, but a member would mount it; delete it, or run --abort and choose another NAME"
                            .formatted(claim));
        }
        move.warn("%s is not used, and stays as it is".formatted(claim));
    }

    private void prepare(VolumePlan plan, Tree newSet) throws InterruptedException {
        pods(newSet).removeAll();
        Map<Integer, List<List<String>>> arguments = new TreeMap<>();
        for (int member : plan.claims().keySet()) {
            List<Tree> own = plan.newClaims(member, newSet, copies());
            for (int i = 0; i < own.size(); i++) {
                if (copies()) {
                    move.namespace().createIfMissing(Kind.CLAIM, own.get(i).asMap());
                } else {
                    new Rebinding(move.namespace()).move(plan.names(member).get(i), own.get(i));
                }
            }
            List<String> names = own.stream().map(Trees::name).toList();
            arguments.put(member, copies() ? List.of(plan.names(member), names) : List.of(names));
            move.stepLog()
                    .tell("%s %s to %s"
                            .formatted(
                                    copies() ? "copying" : "moved the volume of",
                                    String.join(", ", plan.names(member)),
                                    String.join(", ", names)));
        }
        pods(newSet).run(copies() ? "copy" : "take-over", arguments).forEach((member, report) -> {
            String sentence = "%s-%d: %s".formatted(Trees.name(newSet), member, VolumePlan.sentence(report));
            if (!report.isTrue("usable")) {
                throw new CommandFailure(
                        ExitCode.NOT_VERIFIED, sentence, "run the same command again, or add --abort to go back");
            }
            move.stepLog().tell(sentence);
        });
    }

    /** Without them the members would form an empty ensemble. */
    private void requireClaims(VolumePlan plan, Tree newSet) {
        for (int member : plan.claims().keySet()) {
            for (Tree claim : plan.newClaims(member, newSet, copies())) {
                if (move.namespace().get(Kind.CLAIM, Trees.name(claim)).isEmpty()) {
                    throw new CommandFailure(
                            ExitCode.CLUSTER_UNFIT,
                            "the claim %s is missing; give the same values as before, or %s"
                                    .formatted(Trees.name(claim), move.wayBack()));
                }
            }
        }
    }

    private VolumePlan plan() {
        return VolumePlan.read(move.journal().facts().tree("plan"));
    }

    private ChartValues values(VolumePlan plan) {
        Map<String, Object> defaults = new TreeMap<>(plan.defaults());
        if (move.journal().mode().isForParent()) {
            defaults.put("fullnameOverride", move.old());
        }
        return move.values(defaults, plan.required(copies()));
    }

    /** Under another name the members would not find the claims that were prepared, and would start empty. */
    private Tree newSet(VolumePlan plan) {
        Tree newSet = move.release().render(values(plan)).statefulSet().orElseThrow();
        plan.requireFit(newSet, copies());
        move.journal()
                .facts()
                .child("newSet")
                .map(Trees::name)
                .filter(name -> !name.equals(Trees.name(newSet)))
                .ifPresent(name -> {
                    throw new CommandFailure(
                            ExitCode.BAD_INPUT,
                            "these values name the StatefulSet %s, expected %s; give the same values as before"
                                    .formatted(Trees.name(newSet), name));
                });
        return newSet;
    }

    private VolumePod pods(Tree newSet) {
        return new VolumePod(move.namespace(), move.name(), newSet);
    }

    private boolean copies() {
        return !move.journal().mode().rebinds();
    }
}
