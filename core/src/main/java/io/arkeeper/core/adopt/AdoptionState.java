package io.arkeeper.core.adopt;

import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.OldEnsembleReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The new voters at one moment of an adoption.
 *
 * @param pods all of them, in the order of their ordinals
 * @param reports of those that answered, by pod
 */
public record AdoptionState(List<String> pods, Map<String, MemberReport> reports) {
    /** The pods in a phase. */
    public List<String> in(AdoptionPhase phase) {
        return pods.stream()
                .filter(pod -> of(pod).filter(report -> report.phase() == phase).isPresent())
                .toList();
    }

    public Optional<AdoptionReport> of(String pod) {
        return Optional.ofNullable(reports.get(pod)).flatMap(MemberReport::adoption);
    }

    /** The pods whose phase is not known. */
    public List<String> unknown() {
        return pods.stream().filter(pod -> of(pod).isEmpty()).toList();
    }

    /** What each member sees of the old ensemble. */
    public Stream<OldEnsembleReport> views() {
        return pods.stream()
                .flatMap(pod -> of(pod).stream())
                .map(AdoptionReport::old)
                .filter(old -> !old.servers().isEmpty());
    }

    public Optional<Long> oldLeader() {
        return views().flatMap(old -> old.leader().stream()).findFirst();
    }

    /** The view of the member that knows most. */
    public OldEnsembleReport old() {
        return views().max(Comparator.comparing(OldEnsembleReport::coverage)).orElse(OldEnsembleReport.UNSEEN);
    }

    /** Whether the pod serves clients behind the old leader and keeps up with it. */
    public boolean follows(String pod) {
        return of(pod).map(AdoptionReport::old)
                        .filter(old -> old.lagMillis().isPresent() && old.coverage() != Coverage.UNKNOWN)
                        .isPresent()
                && reports.get(pod).ready();
    }

    public boolean allFollow() {
        return pods.stream().allMatch(this::follows);
    }

    /** Whether the switch has begun and can still be undone. */
    public boolean isHeld() {
        return !isSwitched() && !in(AdoptionPhase.HELD).isEmpty();
    }

    /** Whether a member has left the old ensemble for good. */
    public boolean isSwitched() {
        return !in(AdoptionPhase.SWITCHED).isEmpty();
    }

    /** Whether a member holds data that it did not get by an adoption. */
    public boolean hasOwnData() {
        return reports.values().stream()
                .anyMatch(report -> report.adoption().isEmpty() && report.disk().holdsData());
    }

    /** Whether no member can have switched, also none that does not answer: all are held before the first does. */
    public boolean isBeforeSwitch() {
        return !isSwitched()
                && !hasOwnData()
                && (unknown().isEmpty() || !in(AdoptionPhase.FOLLOWING).isEmpty());
    }

    public Optional<String> problem() {
        return views().flatMap(old -> old.problem().stream()).findFirst();
    }

    /** Whether the old ensemble is known to have all that the members have. Held members do not follow. */
    public boolean oldServes() {
        return pods.stream().anyMatch(this::follows) || (isHeld() && views().anyMatch(OldEnsembleReport::hasLeader));
    }

    public boolean anyHoldsData() {
        return reports.values().stream().anyMatch(report -> report.disk().holdsData());
    }

    /** A sentence if the digest of a member's data is not the one that the old leader has sent. */
    public Optional<String> differing() {
        return pods.stream()
                .filter(reports::containsKey)
                .flatMap(pod -> reports.get(pod).differsSince().stream()
                        .map(zxid ->
                                "the digest of %s differs from the old leader's since zxid %s".formatted(pod, zxid)))
                .findFirst();
    }
}
