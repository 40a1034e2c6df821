package io.arkeeper.cli.ensemble.doctor;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.health.MembershipChange;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.ensemble.health.Split;
import io.arkeeper.cli.ensemble.health.UnansweredVoters;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.recovery.ApplyFailure;
import io.arkeeper.core.report.DiskUsage;
import io.arkeeper.core.report.LostWrites;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks that need only what the members report, wherever they run. */
public final class MemberChecks {
    private static final int ALMOST_FULL_PERCENT = 90;

    private MemberChecks() {}

    /**
     * @param release the arguments that select the ensemble in a command, such as {@code myzk -n zk}
     * @param members their reports by pod
     */
    public static List<Finding> of(
            String release,
            Map<String, MemberReport> members,
            EnsembleHealth health,
            Optional<MembershipChange> change) {
        HealingChecks healing = new HealingChecks(release, members);
        List<Finding> findings = new ArrayList<>();
        health.split().map(split -> twoLeaders(release, split)).ifPresent(findings::add);
        findings.addAll(healing.findings(health));
        lostWrites(release, members).ifPresent(findings::add);
        boolean namesGroups = healing.groups().isPresent(); // which say more than a difference from the leader
        members.forEach((pod, member) -> ofOne(release, pod, member)
                .filter(found -> !namesGroups || found.code() != FindingCode.DATA_DIFFER)
                .forEach(findings::add));
        configurations(members).filter(_ -> health.split().isEmpty()).ifPresent(findings::add);
        change.map(known -> FindingCode.MEMBERSHIP_CHANGING.found(
                        "%s: %s.".formatted(known.numbers(), known.step()),
                        "wait while members join or leave; `status --watch` shows the progress"))
                .ifPresent(findings::add);
        ensembles(members).ifPresent(findings::add);
        OldMembers.named(members.values())
                .map(old -> FindingCode.OLD_MEMBERS.found(
                        "These members are older than %s: %s.".formatted(OldMembers.OLDEST, old),
                        "upgrade to %s first, with the bundle of that version".formatted(OldMembers.OLDEST)))
                .ifPresent(findings::add);
        health.leader().flatMap(MemberReport::backup).stream()
                .flatMap(backup -> backup.warnings().stream())
                .forEach(
                        warning -> findings.add(
                                FindingCode.BACKUP.found(
                                        warning,
                                        "correct it as the message says, then run `backup verify`; the backup catches up by itself, and clients are not affected")));
        return findings;
    }

    /**
     * @param missing the pods that do not serve
     * @param ifUnheard the advice for members that did not answer in time
     */
    public static Optional<Finding> quorum(
            EnsembleHealth health, UnansweredVoters unheard, List<String> missing, String ifUnheard) {
        if (health.hasQuorum()) {
            return Optional.empty();
        }
        if (unheard.leaveQuorumUnknown(health)) {
            return Optional.of(FindingCode.QUORUM_UNKNOWN.found(unheard.sentence(health), ifUnheard));
        }
        return Optional.of(FindingCode.NO_QUORUM.found(
                "No quorum: %d of %s serve, %d %s needed; not serving: %s."
                        .formatted(
                                health.serving(),
                                Plural.of(health.voters(), "voter"),
                                health.majority(),
                                Plural.form(health.majority(), "is", "are"),
                                String.join(", ", missing)),
                "fix the members above, any %d of them, and keep their volumes; no write is accepted without a majority"
                        .formatted(Math.max(1, health.majority() - health.serving()))));
    }

    private static Stream<Finding> ofOne(String release, String pod, MemberReport member) {
        return Stream.of(
                        member.restartedAfter()
                                .map(failure -> about(
                                        FindingCode.APPLY_FAILED, pod, failure.sentence(), ApplyFailure.advice(pod))),
                        member.differsSince()
                                .map(zxid -> about(
                                        FindingCode.DATA_DIFFER,
                                        pod,
                                        "its data differ from the leader's since transaction " + zxid,
                                        "run `doctor` again in a minute, when the members have compared their trees; if it stays, and no other member says so, `arkeeper member resync %s %s` syncs it from the leader"
                                                .formatted(pod, release))),
                        member.disk()
                                .usage()
                                .filter(disk -> disk.usedPercent() >= ALMOST_FULL_PERCENT)
                                .map(disk -> almostFull(pod, disk)),
                        member.tls()
                                .flatMap(TlsReport::warning)
                                .map(warning -> certificate(release, pod, member, warning)),
                        member.auth()
                                .warning()
                                .map(
                                        warning -> about(
                                                FindingCode.USERS,
                                                pod,
                                                warning,
                                                "correct it as the message says; members read a Secret again within two minutes and need no restart")))
                .flatMap(Optional::stream);
    }

    private static Finding almostFull(String pod, DiskUsage disk) {
        String what = "its volume is %d%% full".formatted(disk.usedPercent());
        String advice = disk.ownBytes().isPresent() ? MemberAdvice.LARGER_VOLUME : MemberAdvice.MORE_SPACE;
        if (disk.isFilledByOthers()) {
            what += ", but its database and copies take only "
                    + new DataSize(disk.ownBytes().orElseThrow());
            advice =
                    "other files fill the disk: delete some, or enlarge the disk itself; a larger `storage` does not help"
                            + " on a disk that is shared, as with local-path or NFS";
        }
        return about(FindingCode.VOLUME_ALMOST_FULL, pod, what, advice + "; a full volume stops the member");
    }

    private static Finding certificate(String release, String pod, MemberReport member, String warning) {
        if (member.hasExpiredCertificate()) {
            return about(
                    FindingCode.CERTIFICATE_EXPIRED,
                    pod,
                    "new TLS connections fail, because its certificate or its CA has expired: " + warning,
                    "run `arkeeper upgrade %s` if the chart creates the certificates, or else renew the Secret; restart no member before that (docs/troubleshoot.md#expired-certificates)"
                            .formatted(release));
        }
        return about(
                FindingCode.CERTIFICATE,
                pod,
                warning,
                "correct the Secret; members read it again within two minutes and need no restart (for certificates that the chart creates: run `upgrade` again)");
    }

    private static Finding about(FindingCode code, String pod, String what, String advice) {
        return code.foundAt(pod, "%s: %s.".formatted(pod, what), advice);
    }

    private static Finding twoLeaders(String release, Split split) {
        String resync = "`arkeeper member resync POD %s`".formatted(release);
        return FindingCode.TWO_LEADERS.found(
                split.sentence(),
                split.outdated()
                        .map(side -> ("%1$s has an older configuration, and gives way once it hears of the newer one:"
                                        + " check that it reaches the others and the API server. If it still leads, restart %1$s,"
                                        + " then run %2$s for %3$s to move the data aside that the others lack")
                                .formatted(side.leader().name(), resync, String.join(", ", side.pods())))
                        .orElse(
                                ("they are different ensembles: compare their data with `export --member POD`, then run %s"
                                                + " for each member of the wrong one, which moves its data aside")
                                        .formatted(resync)));
    }

    private static Optional<Finding> lostWrites(String release, Map<String, MemberReport> members) {
        return members.values().stream()
                .flatMap(member -> member.lostWrites().stream())
                .max(Comparator.comparingLong(LostWrites::upTo))
                .map(loss -> FindingCode.WRITES_LOST.found(
                        "Acknowledged writes are missing, because %s.".formatted(loss.sentence()),
                        ("if there is a backup, it may hold them: `arkeeper backup list %s` shows what can be restored."
                                        + " Tell the applications' owners; the member that found this reports it for a day, or until it restarts")
                                .formatted(release)));
    }

    private static Optional<Finding> configurations(Map<String, MemberReport> members) {
        Set<String> versions = new TreeSet<>();
        members.values().stream()
                .filter(MemberReport::participates)
                .forEach(member -> member.configVersion().ifPresent(versions::add));
        if (versions.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(FindingCode.CONFIGURATIONS_DIFFER.found(
                "The members do not agree on the configuration: %s.".formatted(String.join(", ", versions)),
                "wait: the membership is changing; if it stays like this, `roll` makes them read it again"));
    }

    private static Optional<Finding> ensembles(Map<String, MemberReport> members) {
        Map<String, List<String>> pods = new TreeMap<>();
        members.forEach((pod, member) -> member.ensemble()
                .ifPresent(ensemble -> pods.computeIfAbsent(ensemble, missing -> new ArrayList<>())
                        .add(pod)));
        if (pods.size() < 2) {
            return Optional.empty();
        }
        String owners = pods.entrySet().stream()
                .map(entry -> "%s of %s".formatted(String.join(", ", entry.getValue()), entry.getKey()))
                .collect(Collectors.joining("; "));
        return Optional.of(
                FindingCode.MIXED_ENSEMBLES.found(
                        "The volumes belong to different ensembles: %s.".formatted(owners),
                        "no member mixes them: those of the ensemble that serves continue, the others wait and report what they wait for"));
    }
}
