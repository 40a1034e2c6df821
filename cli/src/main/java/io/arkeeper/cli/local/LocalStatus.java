package io.arkeeper.cli.local;

import io.arkeeper.cli.ensemble.doctor.HealingChecks;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.health.MembershipChange;
import io.arkeeper.cli.ensemble.health.UnansweredVoters;
import io.arkeeper.cli.ensemble.status.ApplyFailureRemarks;
import io.arkeeper.cli.ensemble.status.BackupRemarks;
import io.arkeeper.cli.ensemble.status.Column;
import io.arkeeper.cli.ensemble.status.MemberRow;
import io.arkeeper.cli.ensemble.status.MembershipRemarks;
import io.arkeeper.cli.ensemble.status.QuorumStatus;
import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.cli.ensemble.status.TlsRemarks;
import io.arkeeper.cli.ensemble.status.TreeRemarks;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.MembershipView;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the {@link StatusReport} of a local ensemble. */
public final class LocalStatus {

    private static final List<Column> COLUMNS =
            List.copyOf(EnumSet.complementOf(EnumSet.of(Column.NODE, Column.LAG, Column.DISK)));

    private LocalStatus() {}

    public static StatusReport notRunning(String name, InstanceDirectory directory, String sentence) {
        return new StatusReport(
                name,
                sentence,
                List.of(),
                Optional.empty(),
                fields(false, directory).toMap(),
                COLUMNS,
                List.of());
    }

    public static StatusReport running(
            Instance instance,
            InstanceDirectory directory,
            Map<String, MemberReport> answers,
            Optional<MembershipView> membership) {
        EnsembleHealth health = EnsembleHealth.of(answers.values(), instance.servers());
        UnansweredVoters unheard = unheard(instance, answers);
        Optional<MembershipChange> change =
                MembershipChange.of(instance.wanted(), EnsembleHealth.config(answers.values()), membership);
        String sentence = unheard.leaveQuorumUnknown(health) ? unheard.sentence(health) : health.sentence();
        if (!instance.isSupervised()) {
            sentence +=
                    " Their supervisor process has exited: stop the members with `down`, then start them with `up`.";
        }
        FieldWriter fields = fields(instance.isSupervised(), directory)
                .put("namespace", instance.namespace())
                .put("connect", instance.connectString());
        instance.minAvailable()
                .ifPresent(least -> fields.put("minAvailable", least)
                        .put("disruptionsAllowed", Math.max(0, readyVoters(answers) - least)));
        return new StatusReport(
                instance.name(),
                sentence,
                Stream.of(
                                LocalDoctor.outOfMemory(instance).remarks(),
                                ApplyFailureRemarks.of(answers.values()),
                                new HealingChecks(instance.name(), answers).remarks(health),
                                MembershipRemarks.of(change),
                                TreeRemarks.of(answers.values()),
                                TlsRemarks.of(answers),
                                BackupRemarks.of(health))
                        .flatMap(List::stream)
                        .toList(),
                Optional.of(new QuorumStatus(health, unheard, instance.wanted(), change, false)),
                fields.toMap(),
                COLUMNS,
                instance.pods().stream()
                        .map(pod -> row(pod, Optional.ofNullable(answers.get(pod.pod())), directory))
                        .toList());
    }

    private static FieldWriter fields(boolean supervised, InstanceDirectory directory) {
        return new FieldWriter()
                .put("supervised", supervised)
                .put("directory", directory.root().toString());
    }

    private static MemberRow row(PodStatus pod, Optional<MemberReport> report, InstanceDirectory directory) {
        // by the member's own report: the supervisor's last probe may be one period old
        boolean ready = report.filter(MemberReport::ready).isPresent();
        String reason = report.map(MemberReport::reason)
                .or(() -> pod.failureSentence())
                .orElse(pod.state().hasProcess() ? "does not answer" : pod.reason());
        FieldWriter fields = new FieldWriter()
                .put("address", pod.address())
                .put("pid", pod.process().map(ProcessId::pid))
                .put("state", pod.state().name())
                .put("restarts", pod.restarts())
                .put("since", pod.since().toString())
                .put("log", directory.log(pod.pod()).toString());
        pod.lastExit().ifPresent(code -> fields.put("lastExit", code));
        fields.put("lastExitReason", pod.failure());
        String restart = pod.outOfMemory()
                .filter(_ -> report.isPresent())
                .map(kind -> "; restarted after exit code %d (%s)"
                        .formatted(pod.lastExit().orElseThrow(), kind.summary()))
                .orElse("");
        return new MemberRow(
                pod.pod(),
                report,
                ready,
                report.flatMap(MemberReport::cause),
                reason,
                reason + restart,
                fields.toMap());
    }

    private static UnansweredVoters unheard(Instance instance, Map<String, MemberReport> answers) {
        List<String> silent = instance.pods().stream()
                .limit(instance.servers()) // observers come after the voters
                .filter(pod -> pod.isReady() && runs(pod) && !answers.containsKey(pod.pod()))
                .map(PodStatus::pod)
                .toList();
        return new UnansweredVoters(silent, instance.pods().size(), LocalMembers.TIMEOUT);
    }

    /** A member that is recorded as ready may have been killed together with the supervisor. */
    private static boolean runs(PodStatus pod) {
        return pod.process().filter(ProcessId::isAlive).isPresent();
    }

    private static long readyVoters(Map<String, MemberReport> answers) {
        return answers.values().stream()
                .filter(member -> member.ready() && member.id() <= MemberId.MOST)
                .count();
    }
}
