package io.arkeeper.core.start;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Decides whether a leader must give way, from the answers of the members that do not follow it. It can have begun to
 * lead while they were silent.
 *
 * <p>The decision holds only if the leader has the same configuration and still has its quorum <em>after</em> these
 * answers. A leader that was just replaced hears of newer configurations too, and steps down by itself.
 */
public final class RivalCheck {

    /** Why a leader stops. */
    public sealed interface Rival {

        String reason();
    }

    /**
     * Its ensemble has committed a configuration that the leader lacks, so the leader's volume has gone back in time.
     * Its later epoch would win the next election, and cut off the real history. It must move its data aside.
     */
    public record NewerConfiguration(String reason) implements Rival {}

    /** A larger ensemble serves, which has the leader as a voter. It must wait, and keep its data. */
    public record LargerEnsemble(String reason) implements Rival {}

    private RivalCheck() {}

    /** @param config the leader's, while no other one is proposed */
    public static Optional<Rival> find(
            MemberIdentity self, EnsembleId ensemble, EnsembleConfig config, SortedMap<MemberId, PeerStatement> peers) {
        for (Map.Entry<MemberId, PeerStatement> peer : peers.entrySet()) {
            String pod = self.podName(peer.getKey());
            Optional<EnsembleConfig> newer =
                    peer.getValue().configOf(Optional.of(ensemble)).filter(known -> known.version() > config.version());
            if (newer.isPresent()) {
                return Optional.of(new NewerConfiguration(
                        "it leads with configuration 0x%s, but %s has the newer one 0x%s, so this volume has gone back in time"
                                .formatted(
                                        config.versionText(), pod, newer.get().versionText())));
            }
            if (peer.getValue() instanceof Answered answer
                    && answer.serving()
                    && answer.belongsToOtherEnsembleThan(Optional.of(ensemble))
                    && answer.config()
                            .filter(theirs -> theirs.isVoter(self.id())
                                    && theirs.voters().size() > config.voters().size())
                            .isPresent()) {
                return Optional.of(new LargerEnsemble("it leads ensemble %s, but %s serves the larger ensemble %s"
                        .formatted(ensemble, pod, answer.ensemble().orElseThrow())));
            }
        }
        return Optional.empty();
    }
}
