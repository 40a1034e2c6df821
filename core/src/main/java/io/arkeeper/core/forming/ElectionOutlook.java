package io.arkeeper.core.forming;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Explains why there is no leader, from the answers of the voters.
 *
 * <p>Two cases look alike and need opposite actions: voters that are down, where waiting helps, and voters with empty
 * volumes, where it does not.
 */
public final class ElectionOutlook {

    private ElectionOutlook() {}

    /** The same for a member that has a change in its log, and so needs a majority of the proposed voters too. */
    public static Obstacle explain(
            EnsembleConfig config,
            Optional<EnsembleConfig> proposed,
            MemberId self,
            DiskContent own,
            SortedMap<MemberId, PeerStatement> peers) {
        Obstacle committed = explain(config, self, own, peers);
        return proposed.filter(next -> committed.cause() == Cause.ELECTING && next.version() > config.version())
                .map(next -> explain(next, self, own, peers))
                .orElse(committed);
    }

    /**
     * Never empty: the caller knows that there is no leader.
     *
     * @param config the configuration the member works with
     * @param self the member that asks
     * @param own what its volume holds
     * @param peers the answers of the others
     */
    public static Obstacle explain(
            EnsembleConfig config, MemberId self, DiskContent own, SortedMap<MemberId, PeerStatement> peers) {
        List<String> electing = new ArrayList<>();
        List<String> empty = new ArrayList<>();
        List<String> damaged = new ArrayList<>();
        List<String> down = new ArrayList<>();
        for (MemberId voter : config.voters()) {
            String name = config.seats().get(voter).podName();
            PeerStatement statement = voter.equals(self) ? null : peers.get(voter);
            DiskContent content =
                    voter.equals(self) ? own : statement instanceof Answered answer ? answer.content() : null;
            if (content == DiskContent.DAMAGED) {
                damaged.add(name);
            } else if (content != null) {
                (canVote(content) ? electing : empty).add(name);
            } else if (statement instanceof Silent silent) {
                down.add(name + " (" + silent.reason() + ")");
            } else {
                down.add(name + " (not asked yet)");
            }
        }
        int needed = config.majority();
        int voters = config.voters().size();
        if (electing.size() >= needed) {
            return new Obstacle(
                    Cause.ELECTING,
                    "looking for a leader: %s of %d voters are up, an election is under way"
                            .formatted(electing.size(), voters));
        }
        if (electing.size() + down.size() < needed) {
            return new Obstacle(
                    Cause.DATA_LOST,
                    ("no leader can be elected: %s of %d voters hold data and %d are needed; %s"
                                    + ". Bring back a volume that holds data, or %s")
                            .formatted(
                                    electing.size() + down.size(),
                                    voters,
                                    needed,
                                    unusable(empty, damaged),
                                    otherWay(electing, down)));
        }
        String summary = "looking for a leader: %d of %d voters with data are needed, %d %s up"
                .formatted(needed, voters, electing.size(), electing.size() == 1 ? "is" : "are");
        String emptyPart = empty.isEmpty() ? "" : "; empty volumes, which have no vote: " + String.join(", ", empty);
        String damagedPart = damaged.isEmpty() ? "" : "; damaged volumes: " + String.join(", ", damaged);
        return new Obstacle(
                Cause.VOTERS_DOWN, summary + emptyPart + damagedPart + "; down: " + String.join(", ", down));
    }

    private static String unusable(List<String> empty, List<String> damaged) {
        String ofEmpty =
                "the volumes of %s are empty and get no vote until they are synced".formatted(String.join(", ", empty));
        String ofDamaged = "the volumes of %s are damaged".formatted(String.join(", ", damaged));
        if (damaged.isEmpty()) {
            return ofEmpty;
        }
        return empty.isEmpty() ? ofDamaged : ofEmpty + ", " + ofDamaged;
    }

    private static String otherWay(List<String> electing, List<String> down) {
        if (!electing.isEmpty()) {
            return recover(String.join(" or ", electing));
        }
        return down.isEmpty()
                ? "restore the ensemble from a backup"
                : recover(String.join(" or ", down) + " once it is up");
    }

    private static String recover(String source) {
        return "run 'arkeeper recover' to form the ensemble again from " + source;
    }

    private static boolean canVote(DiskContent content) {
        return content == DiskContent.DATA || content == DiskContent.FORMING;
    }
}
