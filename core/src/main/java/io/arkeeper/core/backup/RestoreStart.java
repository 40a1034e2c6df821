package io.arkeeper.core.backup;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.forming.PeerStatement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when the members of a restored ensemble start.
 *
 * <p><b>Invariant:</b> old and restored data are never served at the same time. The restored member starts once the
 * voters that may still have the old data are no majority, and the others once it serves.
 */
public final class RestoreStart {

    /** The command orders the source within seconds after the others. */
    public static final Duration ORDER_LIFETIME = Duration.ofMinutes(5);

    private RestoreStart() {}

    /** Whether these voters could elect a leader among themselves. */
    public static boolean areMajority(int some, int voters) {
        return some > voters / 2;
    }

    /** @param voters of the ensemble that is replaced */
    public static Verdict ofRestored(MemberIdentity self, Set<MemberId> voters, Map<MemberId, PeerStatement> peers) {
        List<String> withOldData = voters.stream()
                .sorted()
                .filter(id -> !id.equals(self.id()))
                .filter(id -> !(peers.get(id) instanceof PeerStatement.Answered answer)
                        || answer.content().isDatabase())
                .map(self::podName)
                .toList();
        return areMajority(withOldData.size(), voters.size())
                        || peers.values().stream().anyMatch(PeerStatement::serves)
                ? Verdict.no(
                        "holds restored data, and waits until %s have moved the old data aside; start them if they are down"
                                .formatted(String.join(", ", withOldData)))
                : Verdict.yes("the old data have no quorum any more");
    }

    public static Verdict ofOther(EnsembleId restored, Map<MemberId, PeerStatement> peers) {
        return peers.values().stream().anyMatch(peer -> peer.serves() && belongsTo(restored, peer))
                ? Verdict.yes("the restored ensemble serves")
                : Verdict.no(
                        "waits until the member with the restored data serves; if its volume is lost, run 'arkeeper restore' again");
    }

    /**
     * Whether the command ended before it ordered the source. A source that does not serve may have begun, and would wait for
     * ever if the others forgot their orders.
     *
     * @param peers all other members of the ensemble
     */
    public static boolean hasExpired(RestoreOrder order, Duration waited, Map<MemberId, PeerStatement> peers) {
        PeerStatement source = peers.get(order.source());
        return waited.compareTo(ORDER_LIFETIME) >= 0
                && (source == null || (source.serves() && !belongsTo(order.ensemble(), source)));
    }

    public static boolean belongsTo(EnsembleId ensemble, PeerStatement peer) {
        return peer instanceof PeerStatement.Answered answer
                && answer.ensemble().equals(Optional.of(ensemble));
    }
}
