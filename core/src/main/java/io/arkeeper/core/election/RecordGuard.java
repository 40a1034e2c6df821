package io.arkeeper.core.election;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.database.Zxid;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides which votes a member counts between reading the record and serving.
 *
 * <p>A volume that went back in time looks like one that was only down. So:
 *
 * <ol>
 *   <li>A member helps to elect only a candidate that has reached the record. Each quorum of intact volumes has one, and
 *       that one wins anyway.
 *   <li>Once each voter of the record has voted and none has reached it, the best of them is enough.
 *   <li>A new epoch is then above the record's, because the lost history has used the epochs up to it.
 * </ol>
 *
 * @param votes the last candidate of each voter that was heard while it elected; a voter proposes none that is behind
 *     itself
 */
public record RecordGuard(EnsembleRecord record, Map<MemberId, Progress> votes) {

    public RecordGuard {
        votes = Map.copyOf(votes);
    }

    /**
     * Whether the member counts a vote, its own included. A member that could lead counts all of them: it never adopts
     * a worse candidate, and it must learn the others' election round.
     */
    public boolean counts(Progress own, Progress candidate) {
        Progress needed = needed();
        return own.reaches(needed) || candidate.reaches(needed);
    }

    private Progress needed() {
        return bestIfAllAreBehind().orElse(record.progress());
    }

    private Optional<Progress> bestIfAllAreBehind() {
        return votes.keySet().containsAll(record.config().voters())
                ? record.config().voters().stream()
                        .map(votes::get)
                        .max(Comparator.naturalOrder())
                        .filter(best -> !best.reaches(record.progress()))
                : Optional.empty();
    }

    /** The epoch that the member must accept before it leads or follows; empty if the leader has it anyway. */
    public Optional<Long> usedEpoch() {
        return bestIfAllAreBehind().map(_ -> record.epoch());
    }

    /** Present if only this guard keeps a quorum of the server's configuration from electing a leader. */
    public Optional<Obstacle> obstacle(EnsembleConfig config) {
        Progress needed = needed();
        List<MemberId> behind = votes.entrySet().stream()
                .filter(vote -> vote.getValue().zxid() >= 0 && !vote.getValue().reaches(needed))
                .map(Map.Entry::getKey)
                .toList();
        if (!config.isQuorum(behind)) {
            return Optional.empty();
        }
        List<String> awaited = record.config().voters().stream()
                .filter(id -> votes.getOrDefault(id, needed).reaches(needed))
                .map(id -> record.config().seat(id).orElseThrow().podName())
                .toList();
        return Optional.of(new Obstacle(
                Cause.BEHIND_RECORD,
                ("the voters that answer are behind the ensemble's record (epoch %d, transaction %s), so a volume has"
                                + " gone back in time; waiting for %s, which may hold the missing writes. If that data"
                                + " is permanently lost, run 'arkeeper recover %s --accept-loss'")
                        .formatted(
                                record.epoch(),
                                Zxid.text(record.zxid()),
                                String.join(", ", awaited),
                                awaited.stream().map(pod -> "--lost " + pod).collect(Collectors.joining(" ")))));
    }
}
