package io.arkeeper.cli.local;

import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.ensemble.doctor.HeapAdvice;
import io.arkeeper.cli.ensemble.doctor.MemberAdvice;
import io.arkeeper.cli.ensemble.doctor.MemberChecks;
import io.arkeeper.cli.ensemble.doctor.OutOfMemoryChecks;
import io.arkeeper.cli.ensemble.status.QuorumStatus;
import io.arkeeper.core.report.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the problems of an ensemble on this machine. */
record LocalDoctor(Instance instance, InstanceDirectory directory, Map<String, MemberReport> answers) {
    List<Finding> examine(QuorumStatus quorum) {
        List<Finding> findings = new ArrayList<>(outOfMemory(instance).findings(quorum.health()));
        List<PodStatus> missing = instance.pods().stream()
                .filter(pod -> report(pod).filter(MemberReport::ready).isEmpty())
                .toList();
        missing.forEach(
                pod -> findings.add(about(pod, quorum.health().hasQuorum()).asCauseIn(quorum.health())));
        MemberChecks.quorum(
                        quorum.health(),
                        quorum.unheard(),
                        missing.stream().map(PodStatus::pod).toList(),
                        "check the load of this machine, and whether these processes are paused")
                .ifPresent(findings::add);
        if (!instance.isSupervised()) {
            findings.add(FindingCode.NO_SUPERVISOR.found(
                    "The supervisor process has exited, so no member that ends is restarted.",
                    "stop the members with `down`, then start them with `up`"));
        }
        findings.addAll(MemberChecks.of(instance.name(), answers, quorum.health(), quorum.change()));
        return Finding.sorted(findings.stream());
    }

    static OutOfMemoryChecks outOfMemory(Instance instance) {
        return PodStatus.outOfMemory(instance.pods(), HeapAdvice.onThisMachine(instance.name()));
    }

    private Optional<MemberReport> report(PodStatus pod) {
        return Optional.ofNullable(answers.get(pod.pod()));
    }

    private Finding about(PodStatus pod, boolean othersServe) {
        String log = directory.log(pod.pod()).toString();
        Optional<MemberReport> report = report(pod);
        if (report.isPresent()) {
            return found(
                    FindingCode.MEMBER_NOT_SERVING,
                    pod,
                    report.get().reason(),
                    new MemberAdvice(instance.name(), pod.pod(), log, othersServe)
                            .about(report.get().cause()));
        }
        String readLog = "read its log: " + log;
        return switch (pod.state()) {
            case STARTING -> found(FindingCode.POD_STARTING, pod, pod.reason(), "wait a few seconds");
            case TERMINATING -> found(FindingCode.POD_STOPPING, pod, pod.reason(), "wait a few seconds");
            case RUNNING, READY -> found(FindingCode.MEMBER_SILENT, pod, "does not answer", readLog);
            case STOPPED, BACK_OFF ->
                found(
                        FindingCode.POD_CRASHING,
                        pod,
                        pod.reason()
                                + pod.lastMessage()
                                        .map(last -> "; its last message: " + last)
                                        .orElse(""),
                        MemberAdvice.afterExit(pod.permanentFailure(), readLog, othersServe));
        };
    }

    private static Finding found(FindingCode code, PodStatus pod, String what, String advice) {
        return code.foundAt(pod.pod(), "%s: %s.".formatted(pod.pod(), what), advice);
    }
}
