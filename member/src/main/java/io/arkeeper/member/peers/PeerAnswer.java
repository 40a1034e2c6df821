package io.arkeeper.member.peers;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.healing.Peer;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.membership.Compatibility;
import io.arkeeper.core.report.DiskUsage;
import io.arkeeper.core.report.HealingReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TreeSize;
import io.arkeeper.core.tls.TlsState;
import io.arkeeper.member.config.Versions;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Reads the JSON of a peer's {@code /api/v1/member} as far as forming and joining need it. */
final class PeerAnswer {

    private PeerAnswer() {}

    /** What the body says; silent where it is another member's or not understood. Never throws. */
    static PeerReport read(MemberIdentity expected, String body) {
        try {
            return of(expected, Tree.strict(JSON.std.mapFrom(body)).as(MemberReport.class));
        } catch (IOException | RuntimeException e) {
            return PeerReport.silent("its answer is not understood (%s)".formatted(e));
        }
    }

    private static PeerReport of(MemberIdentity expected, MemberReport report) {
        MemberIdentity answered = report.identity().orElseThrow();
        if (!answered.equals(expected)) {
            return PeerReport.ofOtherMember(answered.toString());
        }
        Optional<DiskContent> content = report.disk().content().map(DiskContent::valueOf);
        if (content.isEmpty()) {
            return PeerReport.silent("it has not checked its volume yet");
        }
        PeerStatement statement = new Answered(
                content.get(),
                report.servers().orElseThrow(),
                report.config(),
                report.participates(),
                report.ensemble().or(report::proposal).map(EnsembleId::new),
                report.replaces());
        TlsState tls = report.tls()
                .map(known -> new TlsState(known.wanted(), known.required()))
                .orElse(TlsState.PLAIN);
        if (report.isAdopting()) { // no member may join it, or form an ensemble with it
            return new PeerReport(
                    new PeerStatement.Silent("it waits for the switch of 'arkeeper adopt'"),
                    Optional.empty(),
                    OptionalLong.empty(),
                    OptionalLong.empty(),
                    false,
                    Optional.of(tls),
                    Optional.empty(),
                    report.time(),
                    Set.of(),
                    0,
                    Optional.empty());
        }
        return new PeerReport(
                statement,
                report.leader().map(MemberId::new),
                report.epoch().map(OptionalLong::of).orElseGet(OptionalLong::empty),
                report.zxid().stream()
                        .mapToLong(hex -> Long.parseUnsignedLong(hex.replace("0x", ""), 16))
                        .findAny(),
                report.leaving(),
                Optional.of(tls),
                objection(report),
                report.time(),
                Set.copyOf(report.unreachable()),
                report.disk().usage().map(DiskUsage::totalBytes).orElse(0L),
                Optional.of(forHealing(report)));
    }

    private static Peer forHealing(MemberReport report) {
        return new Peer(
                report.leader().filter(_ -> report.participates()).map(MemberId::new),
                report.config(),
                report.ensemble().map(EnsembleId::new),
                report.cause().equals(Optional.of(Cause.RESTORING)),
                report.version().orElse(""),
                report.healing().flatMap(HealingReport::digests),
                report.load().map(TreeSize::storedBytes).orElse(0L));
    }

    private static Optional<String> objection(MemberReport report) {
        return report.zookeeper()
                .map(version -> Compatibility.judge(Versions.zooKeeper(), version))
                .filter(verdict -> !verdict.yes())
                .map(Verdict::reason);
    }
}
