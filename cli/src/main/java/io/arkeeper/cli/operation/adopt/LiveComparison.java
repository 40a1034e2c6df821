package io.arkeeper.cli.operation.adopt;

import io.arkeeper.core.adopt.AdoptionState;
import io.arkeeper.core.adopt.OldReading;
import io.arkeeper.core.adopt.OldReading.Match;
import io.arkeeper.core.report.MemberReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Compares members that follow with their old leader, while clients write: the last zxid, the number of znodes, and
 * the digests that ZooKeeper 3.6 and later send with each transaction.
 *
 * @param pause between two looks at a member that lacks the leader's zxid
 */
record LiveComparison(Supplier<AdoptionState> members, Adoption.OldServerReader old, Duration pause) {

    private static final int ATTEMPTS = 4; // neither side reads its zxid and its count at one moment
    private static final int LOOKS = 50;

    enum Verdict {
        SAME,
        DIFFERENT,
        UNDECIDED
    }

    record Result(Verdict verdict, String sentence) {
        boolean differs() {
            return verdict == Verdict.DIFFERENT;
        }
    }

    /** Only a difference that all attempts find counts. */
    Result run() throws InterruptedException {
        Optional<Result> undecided = Optional.empty();
        for (int attempt = 1; ; attempt++) {
            AdoptionState before = members.get();
            Optional<OldReading> reading = before.oldLeader().flatMap(old::read).filter(OldReading::leads);
            if (reading.isEmpty()) {
                return new Result(
                        Verdict.UNDECIDED,
                        "the old leader does not answer srvr on a client port without TLS, so the number of"
                                + " znodes is not compared");
            }
            AdoptionState after = awaitZxid(before, reading.get());
            List<Match> matches = after.pods().stream()
                    .map(pod -> match(pod, before, after, reading.get()))
                    .toList();
            Optional<String> difference = after.allFollow()
                    ? after.differing().or(() -> difference(matches, after, reading.get()))
                    : Optional.empty();
            if (difference.isEmpty() && matches.stream().allMatch(Match.SAME::equals)) {
                return new Result(Verdict.SAME, agreement(reading.get()));
            }
            if (difference.isEmpty()) {
                undecided = Optional.of(new Result(
                        Verdict.UNDECIDED,
                        "the old leader reported %s; later writes kept the members from being compared with that"
                                .formatted(reading.get().inWords())));
            }
            if (attempt == ATTEMPTS) {
                return undecided.orElseGet(() -> new Result(Verdict.DIFFERENT, difference.orElseThrow()));
            }
            Thread.sleep(pause);
        }
    }

    private AdoptionState awaitZxid(AdoptionState before, OldReading reading) throws InterruptedException {
        for (int look = 1; ; look++) {
            AdoptionState after = members.get();
            if (look == LOOKS
                    || !after.allFollow()
                    || after.pods().stream().noneMatch(pod -> match(pod, before, after, reading) == Match.BEHIND)) {
                return after;
            }
            Thread.sleep(pause);
        }
    }

    private static Match match(String pod, AdoptionState before, AdoptionState after, OldReading reading) {
        Optional<MemberReport> now = Optional.ofNullable(after.reports().get(pod));
        long znodes = now.flatMap(MemberReport::znodes).orElse(0L);
        long earlier = Optional.ofNullable(before.reports().get(pod))
                .flatMap(MemberReport::znodes)
                .orElse(znodes);
        return reading.compare(new OldReading.Copy(
                now.flatMap(MemberReport::zxid).map(Long::decode).orElse(0L),
                now.flatMap(MemberReport::epoch).orElse(0L),
                Math.min(earlier, znodes),
                Math.max(earlier, znodes)));
    }

    private static Optional<String> difference(List<Match> matches, AdoptionState state, OldReading reading) {
        int index = Math.max(matches.indexOf(Match.DIFFERENT), matches.indexOf(Match.BEHIND));
        if (index < 0) {
            return Optional.empty();
        }
        MemberReport member = state.reports().get(state.pods().get(index));
        return Optional.of("%s has zxid %s and %d znodes, but the old leader has %s"
                .formatted(
                        member.name(),
                        member.zxid().orElse("none"),
                        member.znodes().orElse(0L),
                        reading.inWords()));
    }

    private static String agreement(OldReading reading) {
        return "compared: each member agrees with the old leader's %s%s"
                .formatted(reading.inWords(), reading.hasDigests() ? ", and no digest differs" : "");
    }
}
