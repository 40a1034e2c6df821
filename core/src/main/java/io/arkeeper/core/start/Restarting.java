package io.arkeeper.core.start;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.identity.SameEnsembleCheck;
import io.arkeeper.core.identity.SameEnsembleDecision;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides whether a member without a leader ends its process, because {@link Starting} would decide otherwise now. */
public final class Restarting {

    private Restarting() {}

    /**
     * @param own with the configuration that the server had before the peers were asked
     * @param peers the answers of {@link Starting#alwaysAsked}; for a further one it would restart again and again
     * @return the reason; empty if the member goes on electing
     */
    public static Optional<String> reason(
            MemberIdentity self, DiskFinding own, SortedMap<MemberId, PeerStatement> peers) {
        boolean hasDatabase = own.content() == DiskContent.DATA || own.content() == DiskContent.FORMING;
        if (hasDatabase) {
            SameEnsembleDecision decision = SameEnsembleCheck.judge(self, own, peers);
            if (!(decision instanceof SameEnsembleDecision.Start)) {
                return Optional.of(decision.reason());
            }
        }
        SortedMap<MemberId, PeerStatement> serving = new TreeMap<>(peers);
        serving.values()
                .removeIf(peer -> !peer.serves()
                        || (hasDatabase && peer.configOf(own.ensemble()).isEmpty()));
        return serving.values().stream()
                .flatMap(peer -> ((PeerStatement.Answered) peer).config().stream())
                .max(Comparator.comparingLong(EnsembleConfig::version))
                .filter(theirs -> theirs.isQuorum(serving.keySet()))
                .filter(theirs -> own.config()
                        .filter(known -> cannotFollow(known, own.content(), theirs, serving))
                        .isPresent())
                .map(theirs -> "the ensemble serves with configuration 0x%s, which no vote brings to this member"
                        .formatted(theirs.versionText()));
    }

    /**
     * A server calls only the voters of its configuration, and replaces it only by one with a higher version. An empty
     * member may have got its own from another ensemble. To a member with data the leader gives way, see {@link
     * RivalCheck}.
     */
    private static boolean cannotFollow(
            EnsembleConfig known,
            DiskContent content,
            EnsembleConfig theirs,
            SortedMap<MemberId, PeerStatement> serving) {
        return theirs.version() > known.version()
                ? serving.keySet().stream().noneMatch(known::isVoter)
                : content == DiskContent.AWAITING_SYNC && !theirs.equals(known);
    }
}
