package io.arkeeper.cli.ensemble;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Seat;
import io.arkeeper.core.report.MemberReport;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rule of {@code upgrade}, {@code roll}, {@code drill} and {@code scale}: a serving voter is stopped only if the
 * quorum holds without it, and if it can join again. A single voter needs no quorum of others.
 *
 * <p>Each obstacle is a sentence without a full stop.
 *
 * @param members those that answered and are not being stopped
 * @param at the time for members that do not report their clock
 */
public record RestartRule(Collection<MemberReport> members, Instant at) {

    /** Why this member must not be stopped now; empty if it may. */
    public Optional<String> obstacle(String pod) {
        return quorumObstacle(pod, Set.of()).or(this::joinObstacle);
    }

    /** @param returned pods that count as serving, because they will serve again before this one stops */
    public Optional<String> quorumObstacle(String pod, Set<String> returned) {
        Optional<EnsembleConfig> config = EnsembleHealth.config(members);
        if (config.isEmpty()) {
            return Optional.of("no member reports the voters");
        }
        List<Seat> voters = config.get().seats().values().stream()
                .filter(seat -> config.get().isVoter(seat.id()))
                .toList();
        List<Seat> others = voters.stream().filter(seat -> !isOf(seat, pod)).toList();
        Set<MemberId> serving = others.stream()
                .filter(seat -> serves(seat) || returned.contains(seat.podName()))
                .map(Seat::id)
                .collect(Collectors.toSet());
        if (others.isEmpty() || others.size() == voters.size() || config.get().isQuorum(serving)) {
            return Optional.empty();
        }
        return Optional.of("without %s, only %d of %d voters would serve, which is no quorum"
                .formatted(pod, serving.size(), voters.size()));
    }

    /** Open connections outlast a certificate, so its members still serve. Each new connection fails. */
    public Optional<String> joinObstacle() {
        return members.stream()
                .sorted(Comparator.comparing(MemberReport::name))
                .flatMap(member -> member.tls().stream()
                        .filter(tls -> tls.wanted()
                                && tls.notAfter().isBefore(member.time().orElse(at)))
                        .map(tls -> "%s uses a certificate that expired at %s, so no member can connect to it"
                                .formatted(member.name(), tls.notAfter())))
                .findFirst();
    }

    /** The seats of a local ensemble may have addresses instead of the pods' names. */
    private boolean isOf(Seat seat, String pod) {
        return seat.podName().equals(pod)
                || members.stream()
                        .anyMatch(member -> member.name().equals(pod)
                                && member.id() == seat.id().value());
    }

    private boolean serves(Seat seat) {
        return members.stream()
                .anyMatch(member ->
                        member.participates() && member.id() == seat.id().value());
    }
}
