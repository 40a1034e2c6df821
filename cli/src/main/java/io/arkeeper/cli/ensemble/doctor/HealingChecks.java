package io.arkeeper.cli.ensemble.doctor;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.healing.RepairHistory.Repair;
import io.arkeeper.core.report.HealingReport;
import io.arkeeper.core.report.MemberReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the members say about damage, differing data and their own repairs.
 *
 * @param members their reports by pod
 */
public record HealingChecks(String release, Map<String, MemberReport> members) {

    List<Finding> findings(EnsembleHealth health) {
        return Stream.concat(
                        Stream.of(groups(), volumes(health)).flatMap(Optional::stream),
                        new TreeMap<>(members)
                                .entrySet().stream().flatMap(member -> ofOne(member.getKey(), member.getValue())))
                .toList();
    }

    /** For {@code status}: what needs a person, and that a member has repaired itself. */
    public List<String> remarks(EnsembleHealth health) {
        return findings(health).stream().map(Finding::sentence).toList();
    }

    /** A member without a leader, or behind a partition, may see only some of the others. */
    Optional<Finding> groups() {
        return members.values().stream()
                .filter(MemberReport::participates)
                .flatMap(member -> member.healing().stream())
                .filter(report -> !report.groups().isEmpty())
                .max(Comparator.comparingInt(report -> report.groups().stream()
                        .mapToInt(group -> group.pods().size())
                        .sum()))
                .map(this::groups);
    }

    private Finding groups(HealingReport comparison) {
        String groups = comparison.groups().stream()
                .map(group -> "(%s)".formatted(String.join(", ", group.pods())))
                .collect(Collectors.joining(" and "));
        String waiting = new TreeMap<>(members)
                .entrySet().stream()
                        .flatMap(member -> member
                                .getValue()
                                .healing()
                                .filter(report -> !report.groups().isEmpty())
                                .flatMap(HealingReport::waiting)
                                .map(reason -> " %s does not repair itself now: %s.".formatted(member.getKey(), reason))
                                .stream())
                        .collect(Collectors.joining());
        String exports = comparison.groups().stream()
                .map(group -> "`arkeeper export %s / --member %s --file %<s.jsonl.gz`"
                        .formatted(release, group.pods().getFirst()))
                .collect(Collectors.joining(" and "));
        return FindingCode.DATA_DIFFER.found(
                "The members hold different data at transaction %s, in the groups %s. Any of them can be the wrong one, also the largest.%s%s"
                        .formatted(comparison.comparedAt().orElseThrow(), groups, leader(), waiting),
                ("run %s, and compare the files with `zdiff`; they have the ACLs too, and `arkeeper zk %s --member POD` reads any znode."
                                + " Decide which group has what the applications wrote. If a wrong member leads, delete its pod until a right one does;"
                                + " then run `arkeeper member resync POD %<s` for each wrong one. If no right member wins an election,"
                                + " stop the clients that write, export the right member again, and import that file (docs/repair.md#data-that-differ)")
                        .formatted(exports, release));
    }

    private String leader() {
        return EnsembleHealth.of(members.values(), members.size())
                .leader()
                .map(leader -> " %s leads, so a resync copies its data.".formatted(leader.name()))
                .orElse("");
    }

    private Optional<Finding> volumes(EnsembleHealth health) {
        if (health.hasQuorum() || members.values().stream().noneMatch(member -> holds(member, DiskContent.DAMAGED))) {
            return Optional.empty();
        }
        String each = new TreeMap<>(members)
                .entrySet().stream()
                        .map(member -> "%s %s".formatted(member.getKey(), content(member.getValue())))
                        .collect(Collectors.joining("; "));
        return Optional.of(FindingCode.NO_SOUND_MAJORITY.found(
                "No member replaces its data until a sound majority serves. The volume of %s.".formatted(each),
                "bring back the members that do not answer, and repair the storage of those that report an I/O error; if too few volumes are sound, `arkeeper recover %s` forms the ensemble again from the best, and asks first"
                        .formatted(release)));
    }

    private static String content(MemberReport member) {
        Optional<String> last = member.healing().flatMap(HealingReport::holds);
        if (holds(member, DiskContent.DAMAGED)) {
            return "is damaged"
                    + last.map(zxid -> ", and good up to transaction " + zxid).orElse("");
        }
        if (holds(member, DiskContent.DATA)) {
            return last.map(zxid -> "holds all up to transaction " + zxid).orElse("has data that are not loaded yet");
        }
        return member.disk().content().isPresent() ? "has no data" : "is not examined yet";
    }

    private static boolean holds(MemberReport member, DiskContent content) {
        return member.disk().content().equals(Optional.of(content.name()));
    }

    private Stream<Finding> ofOne(String pod, MemberReport member) {
        return member.healing().stream()
                .flatMap(report ->
                        Stream.of(damaged(pod, member, report), suspect(pod, member, report), repaired(pod, report)))
                .flatMap(Optional::stream);
    }

    /** A member that does not serve names the file in its reason. */
    private Optional<Finding> damaged(String pod, MemberReport member, HealingReport report) {
        String waiting = report.waiting()
                .map(reason -> " It does not repair itself now: %s.".formatted(reason))
                .orElse("");
        if (report.damage().isEmpty() || (!member.participates() && waiting.isEmpty())) {
            return Optional.empty();
        }
        String what = member.participates()
                ? "a file that its next start needs is damaged: "
                        + report.damage().get()
                : "its files are damaged";
        return Optional.of(FindingCode.FILE_DAMAGED.foundAt(
                pod, "%s: %s.%s".formatted(pod, what, waiting), damageAdvice(pod, member)));
    }

    private String damageAdvice(String pod, MemberReport member) {
        if (othersHaveAllData(member)) {
            return "while the others have quorum, `arkeeper member resync %s %s` replaces its files"
                    .formatted(pod, release);
        }
        return member.participates()
                ? "keep its volume, because no quorum serves without it; export or back up the data before any restart"
                : "keep its volume, because no quorum serves without it; if it reports an I/O error, repair its storage first";
    }

    private boolean othersHaveAllData(MemberReport member) {
        return EnsembleHealth.isQuorumWithout(members.values(), other -> other.id() == member.id());
    }

    private Optional<Finding> suspect(String pod, MemberReport member, HealingReport report) {
        int counted = report.repairs().stream().filter(Repair::counts).toList().size();
        return Optional.of(
                        FindingCode.DISK_SUSPECT.foundAt(
                                pod,
                                "%s: its disk is suspect, because it needed %s within a week. It makes no further repair for now."
                                        .formatted(pod, Plural.of(counted, "repair")),
                                "check the disk and the memory of its node; "
                                        + (othersHaveAllData(member)
                                                ? "for a new volume, delete its volume claims and then its pod while the others serve"
                                                : "keep its volume, because no quorum serves without it, and back up the data")))
                .filter(_ -> report.suspect());
    }

    private Optional<Finding> repaired(String pod, HealingReport report) {
        return report.repairs().reversed().stream()
                .findFirst()
                .map(last -> FindingCode.MEMBER_REPAIRED.foundAt(
                        pod,
                        "%s repaired itself at %s: %s.".formatted(pod, last.at(), last.reason()),
                        "%s. The ensemble has all data, so restore nothing; `arkeeper member copies %s` lists any files that it has moved aside. This finding ends a week after the repair"
                                .formatted(
                                        last.counts()
                                                ? "check the disk and the memory of the node on which it ran then"
                                                : "stop what deletes its files, because members remove old logs themselves",
                                        release)));
    }
}
