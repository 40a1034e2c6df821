package io.arkeeper.member.running;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.member.peers.PeerReport;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.server.admin.RefusedRequest;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the identity for a leader whose volume has none, such as one of plain ZooKeeper.
 *
 * <p>An identity that a follower has recorded counts first, because that follower would be refused under another. A new
 * one is agreed only when a majority of the voters says that it has none.
 *
 * @param peers asks the other members
 */
record LeaderIdentity(
        MemberId self,
        Supplier<Optional<ServerView>> server,
        Supplier<SortedMap<MemberId, PeerReport>> peers,
        Agreement agreement) {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderIdentity.class);

    /** Gives each leader of the ensemble the same identity. */
    interface Agreement {
        EnsembleId agree() throws RefusedRequest, InterruptedException;
    }

    /** Empty unless this member leads, and while the identity is not known. */
    Optional<EnsembleId> find() {
        Optional<ServerView> leading = server.get().filter(ServerView::leads);
        if (leading.isEmpty()) {
            return Optional.empty();
        }
        Map<MemberId, Answered> followers = new TreeMap<>();
        peers.get().forEach((id, peer) -> {
            if (peer.statement() instanceof Answered answer && peer.leader().equals(Optional.of(self))) {
                followers.put(id, answer);
            }
        });
        Optional<EnsembleId> recorded = followers.values().stream()
                .flatMap(follower -> follower.ensemble().stream())
                .findFirst();
        boolean isKnown = leading.get()
                .config()
                .isQuorum(Stream.concat(Stream.of(self), followers.keySet().stream())
                        .distinct()
                        .toList());
        return recorded.isPresent() || !isKnown ? recorded : agree();
    }

    private Optional<EnsembleId> agree() {
        try {
            return Optional.of(agreement.agree());
        } catch (RefusedRequest e) {
            LOG.warn("the ensemble has no identity yet, and so no backup ({}); trying again", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }
}
