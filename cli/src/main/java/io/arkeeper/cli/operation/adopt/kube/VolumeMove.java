package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.operation.adopt.AdoptResult;
import io.arkeeper.cli.operation.adopt.AdoptResult.Outcome;
import io.arkeeper.cli.operation.adopt.kube.Journal.Step;
import io.arkeeper.cli.operation.adopt.kube.VolumePod.Task;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.adopt.OldSettings;
import io.arkeeper.core.json.Tree;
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

    private static final String SERVERS = "servers";
    private static final String WEIGHTED = "weighted";

    AdoptResult run() throws InterruptedException {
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
        return new AdoptResult(
                journal.mode().isForParent() ? Outcome.CLAIMS_READY : Outcome.ADOPTED,
                copies()
                        ? "The old claims are unchanged. To go back, and lose all later writes, %s."
                                .formatted(move.howToUndo())
                        : "Its volumes have the reclaim policy Retain. To give them back, %s."
                                .formatted(move.howToUndo()));
    }

    private void install() throws InterruptedException {
        move.install(values(plan()));
        new ServiceMove(move).redirect();
        new PodNames(move).redirect();
        move.release().untilItServes(move.request().timeout());
        move.listener()
                .note("It has %s, for the volumes of %s; '%s' changes that."
                        .formatted(Plural.of(plan().servers(), "voter"), move.old(), move.line("scale NUMBER")));
        new ServiceMove(move).warnOfOldRelease();
    }

    /** Kubernetes cannot change a StatefulSet's selector and claims, so Helm must create it again. */
    private void leaveToParent() throws InterruptedException {
        if (move.blocker().isBlocked()) {
            move.namespace().remove(ApiResource.STATEFUL_SETS, move.old());
        }
        Map<String, Object> values =
                new TreeMap<>(Trees.overridden(values(plan()).documents()));
        values.putAll(plan().required(copies()));
        move.listener()
                .note(
                        "The claims are ready. Now run 'helm upgrade %s' with this chart as the dependency, and these values for it: %s"
                                .formatted(move.name(), JsonText.withNulls(values)));
    }

    private void begin() throws InterruptedException {
        OldClaims claims = oldClaims();
        Optional<StatefulSetView> old = move.oldSet();
        RunningServers running = RunningServers.read(move.namespace(), move.old());
        running.unread().forEach(move::warn);
        List<ServerData> servers = ServerData.read(move.namespace(), running);
        if (running.all().isEmpty()) {
            move.warn(
                    "the old servers' settings cannot be read; if they had another tickTime or jute.maxbuffer, set tickTimeMs or limits.requestBytes");
        } else {
            move.takeSettings(new OldSettings(running.settings()));
            noteSize(running);
        }
        RenderedManifest manifest = move.release().render(values(expected(claims)));
        StatefulSetView newSet = manifest.statefulSet().orElseThrow();
        expected(claims).requireFit(newSet, copies());
        FirstChecks checks = new FirstChecks(move);
        List<String> problems = new ArrayList<>(checks.misfits(newSet, running));
        if (old.isPresent() && !move.journal().mode().isForParent()) {
            problems.addAll(new ServiceMove(move).plan(ClientServices.of(old.get(), running.first()), newSet));
        }
        VolumeChecks volumes = new VolumeChecks(
                move.old(),
                claims,
                move.namespace().list(ApiResource.PODS, Fields.ALL, pod -> VolumeChecks.needs(pod, move.old(), claims)),
                servers);
        problems.addAll(volumes.problems(oldSize(claims), expected(claims).servers()));
        problems.addAll(volumes.unread());
        if (!copies()) {
            problems.addAll(volumes.inPlace(newSet, new Rebinding(move.namespace())::ignoresFsGroup));
        }
        problems.addAll(pods(newSet).denial(claims.byServer().firstEntry().getValue(), move::warn));
        checks.require(manifest, problems);
        checks.warnOfFullTree(manifest, running, servers);
        if (!copies()
                && servers.isEmpty()
                && claims.all().stream().anyMatch(new Rebinding(move.namespace())::ignoresFsGroup)) {
            move.warn(
                    "hostPath and NFS volumes ignore fsGroup; if the old servers had another user than the members, as"
                            + " Bitnami's have, add --copy");
        }
        move.listener()
                .require("This stops %s for good, and %s %s to %s. No client is served until its members have started."
                        .formatted(move.old(), copies() ? "copies" : "gives", claims.names(), move.name()));
        if (!running.all().isEmpty()) {
            pods(newSet).tryOut();
        }
        new WayBack(move).note(servers);
        noteData(servers);
        move.journal().enter(Step.PREPARING);
    }

    /** Observers acknowledge nothing, so their volumes are left out where they come after the voters'. */
    private void noteSize(RunningServers running) {
        int listed = Math.max(1, running.first().orElseThrow().servers().size());
        int voters = listed - running.observers();
        int size = running.haveVotersFirst(
                        move.oldSet().map(StatefulSetView::firstOrdinal).orElse(0))
                ? voters
                : listed;
        if (replicas.filter(given -> given != size && given != listed).isPresent()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "--replicas is %d, but the servers of %s list %d; leave it out. Nothing was changed."
                            .formatted(replicas.get(), move.old(), listed));
        }
        move.journal().note("replicas", size);
        move.journal().note(WEIGHTED, size != voters || new OldSettings(running.settings()).hasGroups());
    }

    /** A server that no longer answers keeps what it said before. */
    private void noteData(List<ServerData> servers) {
        Map<String, Object> noted = move.journal().facts().tree(SERVERS).asMap();
        servers.stream()
                .filter(server -> server.reading().isPresent() || !noted.containsKey(server.pod()))
                .forEach(server -> noted.put(server.pod(), server.asMap()));
        move.journal().note(SERVERS, noted);
    }

    /** As the old servers said, or else the user. */
    private Optional<Integer> knownSize() {
        return move.journal().facts().number("replicas").map(Math::toIntExact).or(() -> replicas);
    }

    private int oldSize(OldClaims claims) {
        return knownSize()
                .or(() -> move.oldSet().map(StatefulSetView::replicas).filter(number -> number > 0))
                .orElse(claims.byServer().lastKey() + 1);
    }

    /** The plan as far as it is known before the volumes are read. */
    private VolumePlan expected(OldClaims claims) {
        return new VolumePlan(VolumeChoice.serversFor(oldSize(claims)), claims.byServer(), Map.of());
    }

    private OldClaims oldClaims() {
        List<Tree> all = move.namespace().list(ApiResource.CLAIMS);
        OldClaims claims = move.oldClaims();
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
                                            : all.stream().map(Metadata::nameOf).collect(Collectors.joining(", "))));
        }
        return claims;
    }

    private void stopOldServers() throws InterruptedException {
        move.blocker().blockNewPods();
        noteData(ServerData.read(move.namespace(), RunningServers.read(move.namespace(), move.old())));
        move.journal().enter(Step.PREPARING);
        move.blocker().stopAll();
        for (Tree pod : move.namespace().podsOf(move.old())) {
            move.namespace().await(ApiResource.PODS, Metadata.nameOf(pod), "deleted", Optional::isEmpty);
        }
        move.listener().step("%s is stopped".formatted(move.old()));
    }

    private VolumePlan inspect() throws InterruptedException {
        OldClaims claims = oldClaims();
        VolumePlan plan = choose(claims, read(claims));
        StatefulSetView newSet = newSet(plan);
        List<String> used = plan.all().stream().map(Metadata::nameOf).toList();
        if (copies() && used.stream().anyMatch(claim -> FirstChecks.isClaimOf(newSet.name(), claim))) {
            throw refusal("the copies need the names of the old claims; choose another NAME after --abort");
        }
        claims.all().stream()
                .map(Metadata::nameOf)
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
        move.journal().note("newSet", newSet.object().asMap());
        move.journal().enter(Step.PREPARING);
        return plan;
    }

    private SortedMap<Integer, Tree> read(OldClaims claims) throws InterruptedException {
        Map<Integer, Task> tasks = new TreeMap<>();
        claims.byServer().forEach((server, own) -> {
            List<String> names = own.stream().map(Metadata::nameOf).toList();
            tasks.put(
                    server,
                    new Task(List.of(names), said(names).map(VolumeMove::facts).orElse(List.of())));
        });
        move.listener().step("checking the volumes");
        SortedMap<Integer, Tree> reports = pods(newSet(expected(claims))).run("inspect", tasks);
        reports.values().forEach(VolumePod::requireComparing);
        reports.forEach((server, report) -> move.listener()
                .step(String.join(", ", tasks.get(server).claims().getFirst()) + ": " + VolumePlan.sentence(report)));
        return reports;
    }

    private static List<String> facts(Tree said) {
        return VolumePod.facts(said.requiredText("snapshotClaim"), said.requiredText("logClaim"), said);
    }

    /** What the server of these claims said while it ran. */
    private Optional<Tree> said(List<String> claims) {
        Tree servers = move.journal().facts().tree(SERVERS);
        return servers.keys().stream()
                .map(servers::tree)
                .filter(server -> claims.containsAll(
                        List.of(server.requiredText("snapshotClaim"), server.requiredText("logClaim"))))
                .findFirst();
    }

    private VolumePlan choose(OldClaims claims, Map<Integer, Tree> reports) {
        try {
            return VolumePlan.of(
                    claims,
                    reports,
                    new VolumePlan.Rules(
                            knownSize().map(OptionalInt::of).orElseGet(OptionalInt::empty),
                            move.journal().facts().isTrue(WEIGHTED),
                            copies(),
                            move.request().acceptLoss()));
        } catch (VolumePlan.Refusal e) {
            throw refusal(e.getMessage());
        }
    }

    private CommandFailure refusal(String sentence) {
        return new CommandFailure(
                        ExitCode.CLUSTER_UNFIT,
                        sentence,
                        "%s is stopped, and no file on its volumes was changed; '%s' ends this adoption and restores it"
                                .formatted(move.old(), move.command(" --abort")))
                .namingWayBack();
    }

    private void leave(String claim, StatefulSetView newSet) {
        if (FirstChecks.isClaimOf(newSet.name(), claim)) {
            throw refusal("%s is not used, but a member would mount it; delete it, or choose another NAME after --abort"
                    .formatted(claim));
        }
        move.warn("%s is not used, and stays as it is".formatted(claim));
    }

    private void prepare(VolumePlan plan, StatefulSetView newSet) throws InterruptedException {
        pods(newSet).removeAll();
        Map<Integer, Task> arguments = new TreeMap<>();
        for (int member : plan.claims().keySet()) {
            List<Tree> own = plan.newClaims(member, newSet, copies());
            for (int i = 0; i < own.size(); i++) {
                if (copies()) {
                    move.namespace()
                            .createIfMissing(ApiResource.CLAIMS, own.get(i).asMap());
                } else {
                    new Rebinding(move.namespace()).move(plan.names(member).get(i), own.get(i));
                }
            }
            List<String> names = own.stream().map(Metadata::nameOf).toList();
            List<String> source = copies() ? plan.names(member) : names;
            Tree found = plan.found().getOrDefault(member, Tree.of("report", Map.of()));
            arguments.put(
                    member,
                    new Task(
                            copies() ? List.of(source, names) : List.of(names),
                            VolumePod.facts(source.getFirst(), source.getLast(), found)));
            move.listener()
                    .step("%s %s to %s"
                            .formatted(
                                    copies() ? "copying" : "moved the volume of",
                                    String.join(", ", plan.names(member)),
                                    String.join(", ", names)));
        }
        pods(newSet).run(copies() ? "copy" : "take-over", arguments).forEach((member, report) -> {
            String sentence = "%s-%d: %s".formatted(newSet.name(), member, VolumePlan.sentence(report));
            if (!plan.hasArrived(member, report)) {
                throw new CommandFailure(
                                ExitCode.NOT_VERIFIED,
                                sentence,
                                "that is not what the old volumes had; run the same command again, or add --abort to go back")
                        .namingWayBack();
            }
            move.listener().step(sentence);
        });
        move.listener().step(plan.verdict());
    }

    /** Without them the members would form an empty ensemble. */
    private void requireClaims(VolumePlan plan, StatefulSetView newSet) {
        for (int member : plan.claims().keySet()) {
            for (Tree claim : plan.newClaims(member, newSet, copies())) {
                if (move.namespace()
                        .get(ApiResource.CLAIMS, Metadata.nameOf(claim))
                        .isEmpty()) {
                    throw new CommandFailure(
                                    ExitCode.CLUSTER_UNFIT,
                                    "the claim %s is missing; give the same values as before, or %s"
                                            .formatted(Metadata.nameOf(claim), move.howToUndo()))
                            .namingWayBack();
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
    private StatefulSetView newSet(VolumePlan plan) {
        StatefulSetView newSet =
                move.release().render(values(plan)).statefulSet().orElseThrow();
        plan.requireFit(newSet, copies());
        String expected =
                move.journal().facts().child("newSet").map(Metadata::nameOf).orElse(newSet.name());
        if (!expected.equals(newSet.name())) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "these values name the StatefulSet %s, expected %s; give the same values as before"
                            .formatted(newSet.name(), expected));
        }
        return newSet;
    }

    private VolumePod pods(StatefulSetView newSet) {
        return new VolumePod(move.namespace(), move.name(), newSet);
    }

    private boolean copies() {
        return !move.journal().mode().rebinds();
    }
}
