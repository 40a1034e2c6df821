package io.arkeeper.core.healing;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The proof that a member's tree differs from one on which a quorum of voters agrees. The member refuses clients while it holds.
 *
 * <p><b>Invariants:</b>
 *
 * <ol>
 *   <li>Two quorums share a voter. So each quorum that can elect a leader has a member of the agreeing one, and that member
 *       serves.
 *   <li>Each confirmed comparison replaces the proof, and a proof that none renews expires. So proofs from different moments
 *       cannot keep all members from serving, and none outlasts its cause.
 * </ol>
 *
 * @param agreeing the members that have the other tree
 * @param nanos when the trees were compared, on a ticker
 */
public record ProvenDifference(SortedSet<MemberId> agreeing, long nanos) {

    /** Several times the time between two comparisons of such a member, and longer than a usual election. */
    public static final Duration VALID_FOR = Duration.ofSeconds(10);

    /** Empty if no quorum agrees, or if the member belongs to it. */
    public static Optional<ProvenDifference> of(
            MemberId self, TreeGroups confirmed, EnsembleConfig config, long nanos) {
        return confirmed
                .quorum(config)
                .filter(agreeing -> !agreeing.contains(self))
                .map(agreeing -> new ProvenDifference(agreeing, nanos));
    }

    /** @param config the present one, from which the agreeing voters may have been removed */
    public boolean holdsAt(long nowNanos, EnsembleConfig config) {
        return nowNanos - nanos < VALID_FOR.toNanos() && config.isQuorum(agreeing);
    }
}
