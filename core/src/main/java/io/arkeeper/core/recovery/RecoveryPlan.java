package io.arkeeper.core.recovery;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.recovery.DiskReport.Holds;
import io.arkeeper.core.recovery.DiskReport.Silent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether an ensemble that lost the majority of its volumes may be formed again from one that remains.
 *
 * <p><b>Invariants</b>, checked for all small ensembles by {@code RecoveryPlanTest}:
 *
 * <ol>
 *   <li>Nothing is done while any member serves as part of a quorum.
 *   <li>Nothing is done while the volumes that may still hold data could be a quorum. A member that does not answer
 *       counts as one of them until the operator says that its volume is lost. Volumes that are all behind the
 *       ensemble's record are no quorum, and need the operator's consent to the loss.
 *   <li>No volume is used while another one holds anything newer, nor one that has lost some of its own transactions,
 *       unless the operator accepts that. A member that does not answer, or cannot read its volume, may hold anything.
 *   <li>Volumes of different ensembles are never compared: the operator names the right one, and accepts that the data
 *       of the others is moved aside.
 *   <li>No volume is used that no member starts with, unless the operator names the transaction to skip for
 *       that, or accepts the loss of all that follows its damage.
 *   <li>The new ensemble begins in an epoch above all that any of the volumes has seen, so a member that returns
 *       follows it.
 * </ol>
 */
public sealed interface RecoveryPlan {

    /**
     * Nothing is done.
     *
     * @param why one sentence: the obstacle, and what to do
     */
    record Refuse(Why kind, String why) implements RecoveryPlan {}

    /** The kind of obstacle. */
    enum Why {
        /** There is nothing to recover, or a quorum is still possible. */
        NOT_NEEDED,
        /** No remaining volume can be used. */
        NOTHING_LEFT,
        /** The operator must choose explicitly. */
        CHOICE_MISSING,
        /** The operator named a pod that does not exist, or that cannot be used. */
        WRONG_CHOICE
    }

    /**
     * Form the ensemble again.
     *
     * @param from the volume to use
     * @param setAside the other volumes with data: it is moved aside, so that they have no vote and are not truncated
     * @param epoch the new ensemble's epochs are above this
     * @param losses what is lost, one sentence each
     */
    record Reform(DiskSummary from, List<DiskSummary> setAside, long epoch, List<String> losses)
            implements RecoveryPlan {

        public Reform {
            setAside = List.copyOf(setAside);
            losses = List.copyOf(losses);
        }
    }

    /**
     * @param members by pod, every pod there is or should be
     * @param choices of the operator
     * @param unapplied the transactions that members cannot apply
     */
    static RecoveryPlan of(SortedMap<String, DiskReport> members, OperatorChoices choices, Unapplied unapplied) {
        return new Decision(members, choices, unapplied).plan();
    }

    /** One decision. */
    final class Decision {

        private final SortedMap<String, DiskReport> members;
        private final OperatorChoices choices;
        private final Unapplied unapplied;
        private final List<DiskSummary> disks;

        private Decision(SortedMap<String, DiskReport> members, OperatorChoices choices, Unapplied unapplied) {
            this.unapplied = unapplied;
            this.members = members;
            this.choices = choices;
            this.disks = members.values().stream()
                    .flatMap(report -> report.data().stream())
                    .toList();
        }

        private RecoveryPlan plan() {
            return wrongChoice()
                    .or(this::servingMember)
                    .or(this::nothingLeft)
                    .or(this::severalEnsembles)
                    .or(this::possibleQuorum)
                    .orElseGet(this::choose);
        }

        private Set<String> knownPods() {
            Set<String> known = new TreeSet<>(members.keySet());
            config().seats().values().forEach(seat -> known.add(seat.podName()));
            return known;
        }

        private Optional<RecoveryPlan> wrongChoice() {
            Set<String> known = knownPods();
            List<String> named = new ArrayList<>(choices.lost());
            choices.from().ifPresent(named::add);
            return named.stream()
                    .filter(pod -> !known.contains(pod))
                    .findFirst()
                    .map(pod -> refuse(
                            Why.WRONG_CHOICE,
                            "no member is called %s, there are %s".formatted(pod, String.join(", ", known))))
                    .or(() -> choices.lost().stream()
                            .filter(pod -> members.containsKey(pod) && !(members.get(pod) instanceof Silent))
                            .findFirst()
                            .map(pod -> refuse(
                                    Why.WRONG_CHOICE,
                                    "%s answers, so its volume is not lost; leave out --lost %s".formatted(pod, pod))));
        }

        private Optional<RecoveryPlan> servingMember() {
            return members.entrySet().stream()
                    .filter(member -> member.getValue() instanceof Holds holds && holds.serving())
                    .findFirst()
                    .map(member -> refuse(
                            Why.NOT_NEEDED,
                            "%s serves as part of a quorum, so there is nothing to recover: members that are down or have empty volumes join by themselves"
                                    .formatted(member.getKey())));
        }

        private Optional<RecoveryPlan> nothingLeft() {
            if (candidates().findAny().isPresent()) {
                return Optional.empty();
            }
            String damaged = disks.isEmpty()
                    ? "no member that answers holds data"
                    : "no ensemble can be formed from the remaining volumes (%s)"
                            .formatted(disks.stream()
                                    .map(disk -> disk.pod() + ": "
                                            + disk.damage().orElse("an observer's, which never votes"))
                                    .reduce((some, more) -> some + "; " + more)
                                    .orElseThrow());
            return Optional.of(refuse(
                    Why.NOTHING_LEFT, damaged + "; bring back a volume with data, for example from a volume snapshot"));
        }

        private Optional<RecoveryPlan> severalEnsembles() {
            SortedMap<String, List<String>> pods = new TreeMap<>();
            disks.forEach(disk -> disk.ensemble()
                    .ifPresent(ensemble -> pods.computeIfAbsent(ensemble.value(), any -> new ArrayList<>())
                            .add(disk.pod())));
            return pods.size() < 2 || choices.from().isPresent()
                    ? Optional.empty()
                    : Optional.of(refuse(
                            Why.CHOICE_MISSING,
                            "the volumes belong to different ensembles (%s), which cannot be compared; name the pod whose volume to use with --from"
                                    .formatted(pods.entrySet().stream()
                                            .map(entry -> "%s to %s"
                                                    .formatted(String.join(", ", entry.getValue()), entry.getKey()))
                                            .collect(Collectors.joining("; ")))));
        }

        /** The volumes that may belong to the same ensemble as the one the operator named; all if none is named. */
        private List<DiskSummary> sameEnsemble() {
            Optional<DiskSummary> named = choices.from()
                    .flatMap(pod -> disks.stream()
                            .filter(disk -> disk.pod().equals(pod))
                            .findFirst());
            return named.isEmpty()
                    ? disks
                    : disks.stream()
                            .filter(disk -> !disk.belongsToOtherEnsembleThan(named.get()))
                            .toList();
        }

        /** An observer never votes, so it cannot start an ensemble; transactions that only it holds count as lost. */
        private Stream<DiskSummary> candidates() {
            return disks.stream().filter(disk -> disk.isUsable() && !disk.id().isObserver());
        }

        /** The configuration that decides what a quorum is: the newest on the remaining volumes. */
        private EnsembleConfig config() {
            return sameEnsemble().stream()
                    .flatMap(disk -> disk.config().stream())
                    .max(Comparator.comparingLong(EnsembleConfig::version))
                    .orElseGet(() -> EnsembleConfig.of(0, List.of()));
        }

        private Optional<RecoveryPlan> possibleQuorum() {
            EnsembleConfig config = config();
            List<DiskSummary> starting = sameEnsemble().stream()
                    .filter(disk -> disk.starts() && unapplied.of(disk.pod()).isEmpty())
                    .toList();
            List<MemberId> electing = starting.stream().map(DiskSummary::id).toList();
            if (!isBehindRecord() && starting.stream().anyMatch(disk -> wouldBeElected(disk, starting, config))) {
                return Optional.of(refuse(
                        Why.NOT_NEEDED,
                        "%d of %d voters hold data, which is a majority: they elect a leader by themselves. Run 'arkeeper status' to see what prevents it"
                                .formatted(
                                        config.voters().stream()
                                                .filter(electing::contains)
                                                .count(),
                                        config.voters().size())));
            }
            List<MemberId> possible = new ArrayList<>(electing);
            List<String> unknown = new ArrayList<>();
            config.seats().values().stream()
                    .filter(seat -> config.isVoter(seat.id()) && isSilent(seat.podName()))
                    .forEach(seat -> {
                        possible.add(seat.id());
                        unknown.add(seat.podName());
                    });
            List<String> notInConfiguration = notInConfiguration(config);
            unknown.addAll(notInConfiguration);
            long voting = possible.stream().filter(config::isVoter).count() + notInConfiguration.size();
            if (unknown.isEmpty() || voting <= (config.voters().size() + notInConfiguration.size()) / 2) {
                return Optional.empty();
            }
            return Optional.of(refuse(
                    Why.CHOICE_MISSING,
                    "%s %s, and with the data that %s may hold there could still be a quorum. Bring %s back; only if a volume is permanently lost, add %s"
                            .formatted(
                                    String.join(", ", unknown),
                                    unknown.size() == 1 ? "does not answer" : "do not answer",
                                    unknown.size() == 1 ? "it" : "they",
                                    unknown.size() == 1 ? "it" : "them",
                                    "--lost " + String.join(" --lost ", unknown))));
        }

        /**
         * Silent pods of voters that are missing in this configuration: they may be in a newer one, which no member
         * that answers has.
         */
        private List<String> notInConfiguration(EnsembleConfig config) {
            String voters = statefulSetOf(candidates().findAny().orElseThrow().pod());
            return members.keySet().stream()
                    .filter(pod -> isSilent(pod) && statefulSetOf(pod).equals(voters))
                    .filter(pod -> config.seats().values().stream()
                            .noneMatch(seat -> seat.podName().equals(pod)))
                    .toList();
        }

        /** A member with a proposed configuration in its log elects only with a majority of that one too. */
        private boolean wouldBeElected(DiskSummary candidate, List<DiskSummary> starting, EnsembleConfig config) {
            List<DiskSummary> voting = starting.stream()
                    .filter(disk -> DiskSummary.BY_ELECTION.compare(disk, candidate) <= 0)
                    .toList();
            List<MemberId> ids = voting.stream().map(DiskSummary::id).toList();
            return (config.isVoter(candidate.id())
                            || proposed(candidate, config).anyMatch(next -> next.isVoter(candidate.id())))
                    && config.isQuorum(ids)
                    && voting.stream().flatMap(disk -> proposed(disk, config)).allMatch(next -> next.isQuorum(ids));
        }

        private Stream<EnsembleConfig> proposed(DiskSummary disk, EnsembleConfig config) {
            return members.get(disk.pod()) instanceof Holds holds
                    ? holds.proposed().filter(next -> next.version() > config.version()).stream()
                    : Stream.empty();
        }

        private boolean isBehindRecord() {
            return members.values().stream()
                    .anyMatch(report -> report instanceof Holds holds && holds.isBehindRecord());
        }

        private static String statefulSetOf(String pod) {
            return pod.substring(0, pod.lastIndexOf('-'));
        }

        private boolean isSilent(String pod) {
            DiskReport report = members.get(pod);
            return (report == null || report instanceof Silent)
                    && !choices.lost().contains(pod);
        }

        private RecoveryPlan choose() {
            DiskSummary best = candidates().max(DiskSummary.BY_ELECTION).orElseThrow();
            if (choices.from().isEmpty()) {
                return reform(best);
            }
            String named = choices.from().get();
            Optional<DiskSummary> chosen =
                    disks.stream().filter(disk -> disk.pod().equals(named)).findFirst();
            if (chosen.isEmpty()) {
                return refuse(
                        Why.WRONG_CHOICE,
                        "%s holds no data; the best volume is that of %s".formatted(named, best.pod()));
            }
            if (chosen.get().id().isObserver()) {
                return refuse(
                        Why.WRONG_CHOICE,
                        "%s is an observer, which never votes and cannot start an ensemble; the best volume of a voter is that of %s"
                                .formatted(named, best.pod()));
            }
            if (!chosen.get().isUsable()) {
                return refuse(
                        Why.WRONG_CHOICE,
                        "no member starts with the volume of %s (%s); the best one is that of %s"
                                .formatted(named, chosen.get().damage().orElse("damaged"), best.pod()));
            }
            return reform(chosen.get());
        }

        private RecoveryPlan reform(DiskSummary from) {
            Optional<String> notSkipped = unapplied.refusal(from.pod(), choices.acceptLoss());
            if (notSkipped.isPresent()) {
                return refuse(Why.CHOICE_MISSING, notSkipped.get());
            }
            List<String> losses = new ArrayList<>();
            if (from.seen() > from.restorable()) {
                losses.add("%s itself has transactions behind damage (%s): all after %s are lost, at least up to %s"
                        .formatted(
                                from.pod(),
                                from.damage().orElse("damaged"),
                                Zxid.text(from.restorable()),
                                Zxid.text(from.seen())));
            } else if (!from.starts()) {
                losses.add("%s itself is damaged (%s): transactions after %s, if it had any, are lost"
                        .formatted(from.pod(), from.damage().orElse("damaged"), Zxid.text(from.restorable())));
            }
            disks.stream()
                    .filter(other -> other.belongsToOtherEnsembleThan(from))
                    .forEach(other -> losses.add("%s belongs to another ensemble, %s: its data is moved aside"
                            .formatted(other.pod(), other.ensemble().orElseThrow())));
            lossOfOthers(from).ifPresent(losses::add);
            List<String> unreadable = sameEnsemble().stream()
                    .filter(DiskSummary::readError)
                    .map(DiskSummary::pod)
                    .toList();
            unreadable.stream()
                    .filter(pod -> !pod.equals(from.pod()))
                    .forEach(pod ->
                            losses.add(pod + " cannot read its volume: transactions that only it holds are lost"));
            List<String> silent = knownPods().stream().filter(this::isSilent).toList();
            boolean hasChoice = candidates().anyMatch(other -> !other.equals(from) && other.starts());
            String otherwise;
            if (!unreadable.isEmpty()) {
                otherwise = "Repair the storage of " + String.join(", ", unreadable);
            } else if (losses.isEmpty()) {
                otherwise = "Bring back " + String.join(", ", silent);
            } else {
                otherwise = hasChoice || from.starts() ? "Choose the other volume with --from" : "Restore a backup";
            }
            if (isBehindRecord()) {
                losses.add("the ensemble's record is ahead of the volumes that vote: the writes in between are lost");
                otherwise = "Bring back a volume that holds them";
            }
            silent.forEach(pod ->
                    losses.add(pod + " does not answer: transactions that only it holds are lost when it joins again"));
            if (!losses.isEmpty() && !choices.acceptLoss()) {
                return refuse(
                        Why.CHOICE_MISSING,
                        "%s. %s, or accept the loss with --accept-loss"
                                .formatted(String.join("; ", losses), otherwise));
            }
            unapplied.loss(from.pod()).ifPresent(losses::add);
            return new Reform(
                    from,
                    disks.stream().filter(other -> !other.equals(from)).toList(),
                    disks.stream().mapToLong(DiskSummary::highestEpoch).max().orElseThrow(),
                    losses);
        }

        private Optional<String> lossOfOthers(DiskSummary from) {
            List<String> further = sameEnsemble().stream()
                    .filter(other -> other.reachesBeyond(from))
                    .map(other -> "%s reaches epoch %d, %s"
                            .formatted(other.pod(), other.currentEpoch(), Zxid.text(other.seen())))
                    .toList();
            return further.isEmpty()
                    ? Optional.empty()
                    : Optional.of("%s, further than %s with %s: transactions that only %s are lost"
                            .formatted(
                                    String.join(" and ", further),
                                    from.pod(),
                                    from.position(),
                                    further.size() == 1 ? "it holds" : "they hold"));
        }

        private static RecoveryPlan refuse(Why kind, String why) {
            return new Refuse(kind, why);
        }
    }
}
