package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import io.arkeeper.core.recovery.ApplyFailure;
import io.arkeeper.core.recovery.DiskReport;
import io.arkeeper.core.recovery.DiskReport.Empty;
import io.arkeeper.core.recovery.DiskReport.Holds;
import io.arkeeper.core.recovery.DiskReport.Silent;
import io.arkeeper.core.recovery.DiskSummary;
import io.arkeeper.core.report.DatabaseFacts;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Reads what repairs need to know about members and their volumes, from the members themselves. */
final class MemberDisks {

    // the member reads all data, maybe from a slow disk
    static final Duration TO_READ_A_DISK = Duration.ofMinutes(30);

    private final Ensemble client;

    MemberDisks(Ensemble client) {
        this.client = client;
    }

    /** @param typed the name of a pod, or its ordinal */
    String pod(String typed) {
        return EnsembleState.named(typed, client.pods());
    }

    /** The member's report about itself; empty if the pod does not answer, or another program answers. */
    Optional<MemberReport> self(String pod) {
        HttpGet.Answer answer = client.get(pod, MemberReport.PATH, Ensemble.SHORT);
        return MemberReports.read(answer);
    }

    /** Of the members that do not start because they cannot apply transactions. */
    Map<String, ApplyFailure> applyFailures(Collection<String> pods) {
        Map<String, ApplyFailure> failures = new TreeMap<>();
        pods.forEach(pod ->
                self(pod).flatMap(MemberReport::failsToStartAt).ifPresent(failure -> failures.put(pod, failure)));
        return failures;
    }

    /** Asks all pods at the same time. */
    SortedMap<String, DiskReport> read() {
        Map<String, CompletableFuture<DiskReport>> asked = new LinkedHashMap<>();
        client.pods().forEach(pod -> asked.put(pod, ParallelRequests.ask(() -> report(pod))));
        SortedMap<String, DiskReport> reports = new TreeMap<>();
        asked.forEach((pod, report) -> reports.put(pod, ParallelRequests.answer(report)));
        return reports;
    }

    private DiskReport report(String pod) {
        HttpGet.Answer answer = client.get(pod, MemberReport.PATH, Ensemble.SHORT);
        Optional<MemberReport> self = MemberReports.read(answer);
        if (self.isEmpty()) {
            return new Silent(answer.isSuccess() ? "another program answers there" : answer.body());
        }
        if (self.get().participates()) {
            return new Holds(serving(pod, self.get()), true);
        }
        if (self.get().disk().content().isEmpty()) {
            return new Silent("it has not read its disk yet");
        }
        return self.get().disk().holdsData() ? disk(pod, self.get()) : new Empty();
    }

    /** No more is needed of a member that serves: it rules out any recovery. */
    private static DiskSummary serving(String pod, MemberReport self) {
        return new DiskSummary(
                new MemberId(self.id()),
                pod,
                true,
                0,
                0,
                0,
                0,
                Optional.empty(),
                self.config(),
                Optional.empty(),
                self.ensemble().map(EnsembleId::new),
                false,
                false);
    }

    private DiskReport disk(String pod, MemberReport self) {
        HttpGet.Answer answer = client.getControl(pod, Ensemble.controlPort(self), DatabaseFacts.PATH, TO_READ_A_DISK);
        if (!answer.isSuccess()) {
            return new Silent("its disk cannot be read: " + answer.body());
        }
        try {
            Map<String, Object> fields = JsonText.parse(answer.body());
            DatabaseFacts disk = Tree.of("disk", fields).as(DatabaseFacts.class);
            return new Holds(
                    new DiskSummary(
                            new MemberId(self.id()),
                            pod,
                            disk.starts(),
                            disk.acceptedEpoch().orElse(0),
                            disk.currentEpoch().orElse(0),
                            disk.restorable(),
                            disk.seen(),
                            disk.lastAt(),
                            MemberReport.config(fields),
                            disk.firstDamage(),
                            self.ensemble().map(EnsembleId::new),
                            disk.recoverable(),
                            disk.readError()),
                    false,
                    self.cause().equals(Optional.of(Cause.BEHIND_RECORD)),
                    MemberReport.config(Tree.of("disk", fields).tree("proposed").asMap()));
        } catch (IOException | UnusableContent | InvalidSetting e) {
            return new Silent("its report about its disk cannot be read: " + e.getMessage());
        }
    }
}
