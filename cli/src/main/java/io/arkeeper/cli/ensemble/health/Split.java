package io.arkeeper.cli.ensemble.health;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.MemberReport;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Several leaders, each followed by a quorum of its own configuration. A leader that was just replaced is none of them:
 * its quorum overlaps with that of its successor, and a member follows only one.
 *
 * @param sides at least two, by the leader's name
 */
public record Split(List<Side> sides) {

    /** @param followers the other members that serve with this leader */
    public record Side(MemberReport leader, List<MemberReport> followers) {

        public List<String> pods() {
            return members().map(MemberReport::name).toList();
        }

        private Stream<MemberReport> members() {
            return Stream.concat(Stream.of(leader), followers.stream());
        }

        private boolean hasQuorum() {
            List<MemberId> ids =
                    members().map(member -> new MemberId(member.id())).toList();
            return leader.config().filter(config -> config.isQuorum(ids)).isPresent();
        }

        private String text() {
            return followers.isEmpty()
                    ? leader.name() + " (alone)"
                    : "%s (with %s)"
                            .formatted(
                                    leader.name(),
                                    followers.stream().map(MemberReport::name).collect(Collectors.joining(", ")));
        }
    }

    static Optional<Split> of(Collection<MemberReport> members) {
        List<MemberReport> serving = members.stream()
                .filter(MemberReport::participates)
                .sorted(Comparator.comparing(MemberReport::name))
                .toList();
        List<Side> sides = serving.stream()
                .filter(member -> member.role() == ServerRole.LEADER)
                .map(leader -> new Side(
                        leader,
                        serving.stream()
                                .filter(member -> member.role() != ServerRole.LEADER
                                        && member.leader().equals(Optional.of(leader.id())))
                                .toList()))
                .filter(Side::hasQuorum)
                .toList();
        return sides.size() > 1 ? Optional.of(new Split(sides)) : Optional.empty();
    }

    public List<String> leaders() {
        return sides.stream().map(side -> side.leader().name()).toList();
    }

    /** The side with the oldest configuration; empty if the sides are different ensembles, whose versions say nothing. */
    public Optional<Side> outdated() {
        long ensembles = sides.stream()
                .flatMap(side -> side.leader().ensemble().stream())
                .distinct()
                .count();
        return ensembles > 1
                ? Optional.empty()
                : sides.stream()
                        .min(Comparator.comparingLong(side -> side.leader()
                                .config()
                                .map(EnsembleConfig::version)
                                .orElseThrow()));
    }

    public String sentence() {
        return "More than one member leads a quorum of its own: %s. Their clients see different data, and a lock can have two holders."
                .formatted(sides.stream().map(Side::text).collect(Collectors.joining(", ")));
    }
}
