package io.arkeeper.cli.kube.state;

import io.arkeeper.cli.ensemble.RestartRule;
import io.arkeeper.cli.ensemble.doctor.HeapAdvice;
import io.arkeeper.cli.ensemble.doctor.OutOfMemoryChecks;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.health.MembershipChange;
import io.arkeeper.cli.ensemble.health.OutOfMemory;
import io.arkeeper.cli.ensemble.health.UnansweredVoters;
import io.arkeeper.cli.ensemble.health.WantedMembers;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.MissingRight;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.EventView;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.release.ManualEdit;
import io.arkeeper.cli.kube.state.PodCondition.Absent;
import io.arkeeper.cli.kube.state.PodCondition.CannotStart;
import io.arkeeper.cli.kube.state.PodCondition.Crashing;
import io.arkeeper.cli.kube.state.PodCondition.Ending;
import io.arkeeper.cli.kube.state.PodCondition.NodeDown;
import io.arkeeper.cli.kube.state.PodCondition.NotServing;
import io.arkeeper.cli.kube.state.PodCondition.Serves;
import io.arkeeper.cli.kube.state.PodCondition.Silent;
import io.arkeeper.cli.kube.state.PodCondition.Starting;
import io.arkeeper.cli.kube.state.PodCondition.Unschedulable;
import io.arkeeper.cli.kube.state.PodCondition.WithoutImage;
import io.arkeeper.cli.kube.state.PodCondition.WithoutVolume;
import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.Seat;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.MembershipView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The state of an ensemble at one moment, as the basis of all decisions about it.
 *
 * @param name the release
 * @param set the StatefulSet of its voters; empty if there is none
 * @param observers the StatefulSet of its observers, if it has any
 * @param events about pods and claims that do not run or are missing, and pods that were restarted after a normal stop
 * @param claims also those of an earlier release of this name
 * @param release Helm's record; empty if Helm did not install it, or the user may not read its Secrets
 * @param edits differences between the objects and what Helm applied, as far as the user may read them
 * @param membership the leader's next change of the membership; only read while that differs from what is wanted
 * @param members the members' reports by pod; members that did not answer are absent
 * @param missingRight the right without which members cannot be asked, if the user lacks it
 * @param others the names of the namespace's ensembles, if this one is not installed
 */
public record EnsembleSnapshot(
        String context,
        String namespace,
        String name,
        Instant at,
        Optional<EnsembleSet> set,
        Optional<EnsembleSet> observers,
        List<PodView> pods,
        List<ClaimView> claims,
        List<EventView> events,
        Optional<Budget> budget,
        Optional<HelmRelease> release,
        Map<String, MemberReport> members,
        Optional<MissingRight> missingRight,
        List<ManualEdit> edits,
        Optional<MembershipView> membership,
        List<String> others) {

    private static final Duration CLOCKS_AGREE = Duration.ofSeconds(5); // more than an answer may take

    /** The PodDisruptionBudget. */
    public record Budget(int minAvailable, int disruptionsAllowed) {}

    EnsembleSnapshot with(
            List<ClaimView> withUsers,
            Optional<Budget> currentBudget,
            Optional<HelmRelease> known,
            List<ManualEdit> differences,
            Optional<MembershipView> nextChange) {
        return new EnsembleSnapshot(
                context,
                namespace,
                name,
                at,
                set,
                observers,
                pods,
                withUsers,
                events,
                currentBudget,
                known,
                members,
                missingRight,
                differences,
                nextChange,
                others);
    }

    public boolean isInstalled() {
        return set.isPresent();
    }

    /** Whether it is scaled to zero voters. Its volumes keep the data. */
    public boolean isParked() {
        return isInstalled() && servers() == 0;
    }

    /** The StatefulSet of the voters, then that of the observers. */
    public List<EnsembleSet> sets() {
        return Stream.of(set, observers).flatMap(Optional::stream).toList();
    }

    /** The StatefulSet that a pod belongs to. */
    Optional<EnsembleSet> setOf(String pod) {
        return sets().stream().filter(found -> found.owns(pod)).findFirst();
    }

    /** Why the next {@code helm upgrade} of Helm 4 will fail, as after {@code kubectl scale}; without a full stop. */
    public Optional<String> refusedUpgrade() {
        boolean isScaled = edits.stream().anyMatch(ManualEdit::isOfReplicas);
        return sets().stream()
                .filter(found -> isScaled)
                .flatMap(found -> found.scaledBy().stream()
                        .map(owner ->
                                "The number of replicas of %s was set by %s, so `helm upgrade` of Helm 4 fails with a conflict"
                                        .formatted(found.name(), owner)))
                .findFirst();
    }

    /** The names of the wanted pods. */
    public List<String> podNames() {
        return sets().stream().flatMap(found -> found.podNames().stream()).toList();
    }

    public boolean isObserver(String pod) {
        return observers.filter(found -> found.owns(pod)).isPresent();
    }

    /** The volume claims that Kubernetes deletes, with their data, when the release is removed. */
    public List<ClaimView> claimsDeletedWithRelease() {
        return claims.stream()
                .filter(claim ->
                        sets().stream().anyMatch(found -> found.deletesItsClaims() && found.hasClaim(claim.name())))
                .toList();
    }

    List<ClaimView> claimsWithoutMember() {
        List<String> wanted = podNames();
        return claims.stream()
                .filter(claim -> wanted.stream().noneMatch(claim::belongsTo))
                .toList();
    }

    public boolean hasClaim(String pod) {
        return claims.stream().anyMatch(claim -> claim.belongsTo(pod));
    }

    /** The voters of the members' configuration for which the StatefulSet has too few replicas. */
    public List<String> votersBeyondReplicas() {
        return config().stream()
                .flatMap(known -> known.seats().values().stream().filter(seat -> known.isVoter(seat.id())))
                .map(Seat::podName)
                .filter(pod -> isMember(pod) && !podNames().contains(pod))
                .toList();
    }

    /**
     * The claims that no pod, no StatefulSet and no voter uses. Only a complete snapshot knows their users. While no
     * member reports the voters, each claim may be a voter's.
     */
    public List<ClaimView> unusedClaims() {
        if (isInstalled() && config().isEmpty()) {
            return List.of();
        }
        return claimsWithoutMember().stream()
                .filter(claim -> votersBeyondReplicas().stream().noneMatch(claim::belongsTo))
                .filter(claim -> claim.user().isEmpty() && !isParked())
                .filter(claim -> pods.stream().noneMatch(pod -> claim.belongsTo(pod.name())))
                .toList();
    }

    /** The wanted number of voters. */
    public int servers() {
        return set.map(EnsembleSet::replicas).orElse(0);
    }

    public Optional<PodView> pod(String pod) {
        return pods.stream().filter(found -> found.name().equals(pod)).findFirst();
    }

    public Optional<MemberReport> member(String pod) {
        return Optional.ofNullable(members.get(pod));
    }

    public EnsembleHealth health() {
        return EnsembleHealth.of(members.values(), servers());
    }

    /** Voters that did not answer, although the kubelet reports them as ready. */
    public UnansweredVoters unheard() {
        List<String> silent = set.stream()
                .flatMap(found -> found.podNames().stream())
                .filter(pod -> member(pod).isEmpty()
                        && pod(pod).filter(found -> found.runs() && found.ready())
                                .isPresent())
                .toList();
        return new UnansweredVoters(silent, podNames().size(), EnsembleSnapshotReader.MEMBER_TIMEOUT);
    }

    /**
     * This snapshot, for commands that need the members' answers.
     *
     * @throws ClusterFailure if the user has no right to ask them
     */
    public EnsembleSnapshot requireAnswers() {
        missingRight.ifPresent(right -> {
            throw ClusterFailure.ofMissingPermission(right.sentence());
        });
        return this;
    }

    /** Whether there is a quorum and what can be lost, or what is known of it. */
    public String sentence() {
        if (isParked()) {
            return "%s is parked at zero members; its volumes keep the data.".formatted(name);
        }
        if (missingRight.isPresent() && !health().hasQuorum()) {
            return "Whether there is a quorum is not known: %s."
                    .formatted(missingRight.get().sentence());
        }
        return unheard().leaveQuorumUnknown(health()) ? unheard().sentence(health()) : health().sentence();
    }

    /** The conditions of the wanted pods. */
    public List<PodCondition> conditions() {
        return podNames().stream().map(pod -> PodCondition.of(pod, this)).toList();
    }

    /** The conditions of pods that are being removed. */
    public List<PodCondition> leaving() {
        List<String> staying = podNames();
        return pods.stream()
                .map(PodView::name)
                .filter(pod -> !staying.contains(pod) && isMember(pod))
                .map(pod -> PodCondition.of(pod, this))
                .toList();
    }

    /** Whether a pod is or was a member's: the observers' StatefulSet is deleted with the last of them. */
    private boolean isMember(String pod) {
        return set.filter(found -> pod.matches(Pattern.quote(found.name()) + "(-observer)?-[0-9]+"))
                .isPresent();
    }

    /** The newest event about this pod, not an earlier one of its name, whose reason is one of these. */
    Optional<EventView> newest(PodView pod, List<String> reasons) {
        return newest(
                event -> event.kind().equals("Pod")
                        && event.object().equals(pod.name())
                        && event.uid().equals(pod.uid()),
                reasons);
    }

    /** The newest event about an object whose reason is one of these. */
    Optional<EventView> newest(String kind, String object, List<String> reasons) {
        return newest(event -> event.kind().equals(kind) && event.object().equals(object), reasons);
    }

    /** Whether the kubelet has lately stopped this pod's container, as it does after a failed liveness probe. */
    public boolean wasStoppedByKubelet(PodView pod) {
        return newest(event -> event.uid().equals(pod.uid()), List.of("Killing"))
                .isPresent();
    }

    private Optional<EventView> newest(Predicate<EventView> about, List<String> reasons) {
        return events.stream()
                .filter(about)
                .filter(event -> reasons.contains(event.reason()))
                .max(Comparator.comparing(EventView::at));
    }

    /** Pods that Kubernetes has still to replace by ones of the newest revision; empty if there are none. */
    public Optional<List<String>> updating() {
        List<String> old = sets().stream()
                .filter(found -> !found.updateRevision().isEmpty())
                .flatMap(found -> pods.stream()
                        .filter(pod -> found.owns(pod.name()) && !pod.revision().equals(found.updateRevision())))
                .map(PodView::name)
                .toList();
        return old.isEmpty() ? Optional.empty() : Optional.of(old);
    }

    /** The wanted voters' pods that are not of the newest revision. */
    public List<String> outdatedVoters() {
        List<String> old = updating().orElse(List.of());
        return set.stream()
                .flatMap(found -> found.podNames().stream())
                .filter(old::contains)
                .toList();
    }

    /** Pods that keep an earlier revision because of a partition, even if they are deleted. */
    public List<String> belowPartition() {
        List<String> old = updating().orElse(List.of());
        return sets().stream()
                .flatMap(found -> found.podNames().stream().limit(found.partition()))
                .filter(old::contains)
                .toList();
    }

    /** Whether voters are of an earlier revision, and Kubernetes does not replace them by itself. */
    public boolean awaitsDeletions() {
        return set.filter(EnsembleSet::isOnDelete).isPresent()
                && !outdatedVoters().isEmpty();
    }

    /** Whether an upgrade that replaces the voters' pods itself has not finished. */
    public boolean isHeld() {
        return set.filter(EnsembleSet::isHeld).isPresent();
    }

    /** What that upgrade has left to do, as a sentence. */
    public Optional<String> unfinishedUpgrade() {
        return set.filter(EnsembleSet::isHeld)
                .map(_ -> "An upgrade started and has not finished; %s."
                        .formatted(
                                outdatedVoters().isEmpty()
                                        ? "the StatefulSet still has the update strategy OnDelete"
                                        : "still to be restarted: " + String.join(", ", outdatedVoters())));
    }

    /** A member whose pod is being deleted may still answer, but the rule must not count on it. */
    public RestartRule restartRule() {
        return new RestartRule(
                pods.stream()
                        .filter(pod -> !pod.deleting())
                        .flatMap(pod -> member(pod.name()).stream())
                        .toList(),
                at);
    }

    /**
     * Pods of an earlier revision that cannot start. Kubernetes waits for each to become ready before it replaces the
     * next, so such a pod blocks the update that would fix it.
     */
    public List<PodView> stuck() {
        List<String> old = updating().orElse(List.of());
        return conditions().stream()
                .filter(condition ->
                        old.contains(condition.pod()) && (cannotStart(condition) || holdsUpOthers(condition)))
                .filter(condition -> !belowPartition().contains(condition.pod()))
                .flatMap(condition -> pod(condition.pod()).stream())
                .toList();
    }

    /** A member without a name or without data serves no client and has no vote, so its pod can go at any time. */
    private boolean holdsUpOthers(PodCondition condition) {
        return condition instanceof NotServing waiting
                && waiting.cause()
                        .filter(cause -> cause == Cause.NAME_UNRESOLVED
                                || (neverServed(waiting.pod()) && cause != Cause.ADOPTING && cause != Cause.RESTORING))
                        .isPresent();
    }

    private boolean neverServed(String pod) {
        return member(pod).filter(member -> member.disk().neverServed()).isPresent();
    }

    /** Whether each claim still waits for its volume, or its member says that it has never served. */
    public boolean hasNoData() {
        return config().filter(known -> known.version() > 0).isEmpty()
                && members.keySet().stream().allMatch(this::neverServed)
                && claims.stream()
                        .allMatch(claim -> claim.phase().equals("Pending")
                                || members.keySet().stream().anyMatch(claim::belongsTo));
    }

    public static boolean cannotStart(PodCondition condition) {
        return switch (condition) {
            case Unschedulable c -> true;
            case WithoutImage c -> true;
            case CannotStart c -> true;
            case Crashing c -> true;
            case Serves c -> false;
            case NotServing c -> false;
            case Silent c -> false;
            case Starting c -> false;
            case Ending c -> false;
            case NodeDown c -> false;
            case Absent c -> false;
            case WithoutVolume c -> false; // a new pod would wait for the same volume
        };
    }

    /** Every pod of the newest revision, every member participating, and no change running. */
    public boolean isSettled() {
        return isNoticed()
                && updating().isEmpty()
                && pods.size() == podNames().size()
                && hasItsMembers()
                && health().hasQuorum()
                && conditions().stream().allMatch(PodCondition::participates);
    }

    /** The wanted numbers of voters and observers. */
    public WantedMembers wanted() {
        return new WantedMembers(servers(), observers.map(EnsembleSet::replicas).orElse(0));
    }

    /** Whether the voters and observers are exactly the wanted ones. */
    public boolean hasItsMembers() {
        return config().filter(wanted()::areIn).isPresent();
    }

    /** How the members differ from the wanted ones; empty if they do not, or if that is not known. */
    public Optional<MembershipChange> change() {
        return MembershipChange.of(wanted(), config(), membership);
    }

    /** The newest configuration that any member knows. */
    public Optional<EnsembleConfig> config() {
        return EnsembleHealth.config(members.values());
    }

    /** How far the members' clocks are apart; asked at the same moment they answer within two seconds. */
    private Duration clockSkew() {
        List<Instant> times = members.values().stream()
                .flatMap(member -> member.time().stream())
                .sorted()
                .toList();
        return times.isEmpty() ? Duration.ZERO : Duration.between(times.getFirst(), times.getLast());
    }

    /** By how much the members' clocks differ, as a sentence; empty if they agree. */
    public Optional<String> clocksApart() {
        Duration skew = clockSkew();
        return skew.compareTo(CLOCKS_AGREE) > 0
                ? Optional.of("The members' clocks are %d s apart".formatted(skew.toSeconds()))
                : Optional.empty();
    }

    /** What to do about a member whose node is down; without a full stop. */
    public String nodeAdvice(String pod) {
        return "Kubernetes does not replace a StatefulSet's pod by itself while its node is down: bring the node back, or "
                + (servers() == 1 && !isObserver(pod)
                        ? "shut it down and give it the taint node.kubernetes.io/out-of-service (before Kubernetes 1.26, delete the node instead)"
                        : "run `arkeeper member replace %s %s -n %s`".formatted(pod, name, namespace));
    }

    public OutOfMemoryChecks outOfMemory() {
        SequencedMap<String, OutOfMemory> byPod = new LinkedHashMap<>();
        pods.forEach(
                pod -> pod.last().flatMap(PodView.Ended::outOfMemory).ifPresent(kind -> byPod.put(pod.name(), kind)));
        return new OutOfMemoryChecks(byPod, HeapAdvice.inCluster(name, " -n " + namespace));
    }

    /** Whether Kubernetes has seen the last change. */
    public boolean isNoticed() {
        return isInstalled() && sets().stream().allMatch(EnsembleSet::noticed);
    }

    /** Every pod ready, and every member serving. */
    public boolean allServe() {
        return isInstalled() && health().hasQuorum() && conditions().stream().allMatch(Serves.class::isInstance);
    }
}
