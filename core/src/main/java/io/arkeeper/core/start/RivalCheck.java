package io.arkeeper.core.start;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Decides whether a leader must give way, from the answers of the members that do not follow it. It can have begun to
 * lead while they were silent.
 *
 * <p>The leader must read its configuration, with no other one proposed, and confirm its quorum <em>after</em> these
 * answers. A leader that was just replaced hears of newer configurations too, and steps down by itself.
 */
public final class RivalCheck {

    /**
     * Why a leader ends its process. The next one takes the newer configuration, or waits beside the other ensemble.
     *
     * @param setsDataAside whether a voter of the newer configuration has data. The leader's later epoch would win the
     *     next election and cut that history off, so the leader joins as an empty member, and both are kept
     */
    public record Rival(String reason, boolean setsDataAside) {}

    private RivalCheck() {}

    /** @param config the leader's */
    public static Optional<Rival> find(
            MemberIdentity self, EnsembleId ensemble, EnsembleConfig config, SortedMap<MemberId, PeerStatement> peers) {
        return peers.entrySet().stream()
                .flatMap(peer -> newerConfig(self, peer.getKey(), peer.getValue(), ensemble, config)
                        .or(() -> largerEnsemble(self.podName(peer.getKey()), peer.getValue(), ensemble, config))
                        .stream())
                .max(Comparator.comparing(Rival::setsDataAside));
    }

    private static Optional<Rival> newerConfig(
            MemberIdentity self, MemberId id, PeerStatement peer, EnsembleId ensemble, EnsembleConfig config) {
        return peer.configOf(Optional.of(ensemble))
                .filter(known -> known.version() > config.version())
                .map(newer -> new Rival(
                        "it leads with configuration 0x%s, but %s has the newer one 0x%s, so this volume has gone back in time"
                                .formatted(config.versionText(), self.podName(id), newer.versionText()),
                        newer.isVoter(id)
                                && peer instanceof Answered answer
                                && answer.content().isDatabase()));
    }

    /** The smaller one may be an ensemble that a member formed after it had lost its volume. */
    private static Optional<Rival> largerEnsemble(
            String pod, PeerStatement peer, EnsembleId ensemble, EnsembleConfig config) {
        return peer instanceof Answered answer
                        && answer.serving()
                        && answer.belongsToOtherEnsembleThan(Optional.of(ensemble))
                        && isLarger(answer, ensemble, config)
                ? Optional.of(new Rival(
                        "it leads ensemble %s, but %s serves the larger ensemble %s"
                                .formatted(ensemble, pod, answer.ensemble().orElseThrow()),
                        false))
                : Optional.empty();
    }

    /** Of two ensembles of one size, the one with the higher id counts as larger, so that exactly one gives way. */
    private static boolean isLarger(Answered other, EnsembleId ensemble, EnsembleConfig config) {
        int more = other.config().map(theirs -> theirs.voters().size()).orElse(0)
                - config.voters().size();
        return more > 0 || (more == 0 && other.ensemble().orElseThrow().value().compareTo(ensemble.value()) > 0);
    }
}
