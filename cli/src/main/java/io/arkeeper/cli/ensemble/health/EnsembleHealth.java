package io.arkeeper.cli.ensemble.health;

import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.MemberReport;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Whether an ensemble serves, and how many members it can lose, from its members' reports.
 *
 * @param leader the member that leads a majority
 * @param voters how many members vote
 * @param serving how many of them {@linkplain MemberReport#participates participate}
 * @param observers how many members have no vote
 * @param observing how many of these participate
 * @param adopting whether members take over an old ensemble and have not switched
 * @param split present if further members lead a quorum
 * @param refusing the pods that participate, but refuse clients because their data differ
 */
public record EnsembleHealth(
        Optional<MemberReport> leader,
        int voters,
        int serving,
        int observers,
        int observing,
        boolean adopting,
        Optional<Split> split,
        List<String> refusing) {

    /**
     * The health, judged by the newest configuration any of the members knows.
     *
     * @param members those that answered
     * @param expected the wanted number of voters; used if no member knows a configuration yet
     */
    public static EnsembleHealth of(Collection<MemberReport> members, int expected) {
        Optional<EnsembleConfig> config = config(members);
        Set<MemberId> serving = members.stream()
                .filter(MemberReport::participates)
                .map(member -> new MemberId(member.id()))
                .collect(Collectors.toCollection(TreeSet::new));
        Set<MemberId> voting = config.map(EnsembleConfig::voters).orElse(Set.of());
        Set<MemberId> observers = config.map(EnsembleConfig::observers).orElse(Set.of());
        Optional<MemberReport> leader = members.stream()
                .filter(member -> member.participates() && member.role() == ServerRole.LEADER)
                .max(Comparator.comparingLong(member -> member.epoch().orElse(0L)));
        return new EnsembleHealth(
                leader,
                config.isPresent() ? voting.size() : expected,
                common(voting, serving),
                observers.size(),
                common(observers, serving),
                members.stream().anyMatch(MemberReport::isAdopting),
                Split.of(members),
                members.stream()
                        .filter(MemberReport::refusesClients)
                        .map(MemberReport::name)
                        .sorted()
                        .toList());
    }

    /** The newest configuration that any of the members knows. */
    public static Optional<EnsembleConfig> config(Collection<MemberReport> members) {
        return members.stream()
                .map(MemberReport::config)
                .flatMap(Optional::stream)
                .max(Comparator.comparingLong(EnsembleConfig::version));
    }

    /** Whether the members that serve are a quorum without those that match, and so hold all data without their volumes. */
    public static boolean isQuorumWithout(Collection<MemberReport> members, Predicate<MemberReport> missing) {
        List<MemberId> others = members.stream()
                .filter(member -> member.participates() && !missing.test(member))
                .map(member -> new MemberId(member.id()))
                .toList();
        return config(members).filter(config -> config.isQuorum(others)).isPresent();
    }

    private static int common(Set<MemberId> some, Set<MemberId> others) {
        return Math.toIntExact(some.stream().filter(others::contains).count());
    }

    public int majority() {
        return voters / 2 + 1;
    }

    public boolean hasQuorum() {
        return leader.isPresent() && serving >= majority();
    }

    /** How many voters can fail before writes stop. None of a split ensemble, whose members hold different data. */
    public int canLose() {
        return hasQuorum() && split.isEmpty() ? serving - majority() : 0;
    }

    public boolean canLoseOne() {
        return canLose() >= 1;
    }

    /** One sentence for the user, and further ones about observers and about members that refuse clients. */
    public String sentence() {
        return withObservers()
                + refusing.stream()
                        .map(" %s counts as serving, but refuses clients because its data differ."::formatted)
                        .collect(Collectors.joining());
    }

    private String withObservers() {
        return switch (observers) {
            case 0 -> quorum();
            case 1 -> quorum() + (observing == 1 ? " The only observer serves." : " The only observer does not serve.");
            default -> "%s %d of %d observers serve.".formatted(quorum(), observing, observers);
        };
    }

    private String quorum() {
        if (split.isPresent()) {
            return split.get().sentence();
        }
        if (adopting && leader.isEmpty()) {
            return "No quorum of its own yet: %d of %s following an old ensemble; 'arkeeper adopt' switches."
                    .formatted(serving, Plural.of(voters, "member"));
        }
        if (leader.isEmpty() && serving >= majority()) {
            return "No quorum: %d of %s serving, but no leader answers; an election is running, or the leader is slow."
                    .formatted(serving, Plural.of(voters, "voter"));
        }
        if (!hasQuorum()) {
            return "No quorum: %d of %s serving, %d needed.".formatted(serving, Plural.of(voters, "voter"), majority());
        }
        String leads = leader.map(member -> member.name()
                        + " leads"
                        + member.epoch().map(epoch -> " in epoch " + epoch).orElse(""))
                .orElseThrow();
        String serve = voters == 1 ? "the only voter serves" : "%d of %d voters serve".formatted(serving, voters);
        return canLoseOne()
                ? "%s; %s, so the ensemble can lose %s.".formatted(leads, serve, canLose() == 1 ? "one" : canLose())
                : "%s; %s: the next loss stops writes.".formatted(leads, serve);
    }
}
