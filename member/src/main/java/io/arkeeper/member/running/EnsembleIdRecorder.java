package io.arkeeper.member.running;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.member.disk.JoinRecord;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.CurrentStatus;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records on the volume what is known only once the member serves: that it belongs to an ensemble, and to which.
 *
 * <p>Data that a leader has sent belong to its ensemble, whatever was recorded before. A volume that had data keeps its
 * id; one without, such as one of plain ZooKeeper, gets the leader's. A leader without one asks {@link
 * LeaderIdentity}.
 *
 * <p>The two threads of {@link ServerWatch} call it: one {@link #serves()}, the other {@link #confirm}, which alone
 * uses {@code confirmed}. This object's lock guards the record on the volume, and is not held while another member is
 * asked.
 */
final class EnsembleIdRecorder {

    private static final Logger LOG = LoggerFactory.getLogger(EnsembleIdRecorder.class);

    private final MemberIdentity self;
    private final JoinRecord entry;
    private final boolean hadData;
    private final CurrentStatus status;
    private final Function<MemberId, PeerStatement> ask;
    private final Supplier<Optional<EnsembleId>> asLeader;
    private boolean confirmed;

    /**
     * @param hadData whether the volume had a database before the server was started
     * @param ask asks another member
     * @param asLeader finds the id while this member leads
     */
    EnsembleIdRecorder(
            MemberIdentity self,
            JoinRecord entry,
            boolean hadData,
            CurrentStatus status,
            Function<MemberId, PeerStatement> ask,
            Supplier<Optional<EnsembleId>> asLeader) {
        this.self = self;
        this.entry = entry;
        this.hadData = hadData;
        this.status = status;
        this.ask = ask;
        this.asLeader = asLeader;
    }

    /** Called when it serves for the first time, before it reports that it is ready. */
    void serves() {
        synchronized (this) {
            entry.noteMembership(self);
        }
        status.update(now -> now.holding(DiskContent.DATA));
        identify();
    }

    private void identify() {
        if (status.get().ensemble().isEmpty()) {
            asLeader.get().ifPresent(this::learn);
        }
    }

    /**
     * Asks the leader for the id of its ensemble until it names one, unless this member leads.
     *
     * @param server what the server says now
     */
    void confirm(Supplier<Optional<ServerView>> server) {
        Optional<MemberId> leader = leader(server);
        if (confirmed || leader.isEmpty()) {
            return;
        }
        if (leader.get().equals(self.id())) {
            identify();
            confirmed = status.get().ensemble().isPresent();
            return;
        }
        if (ask.apply(leader.get()) instanceof Answered spoke && leader.equals(leader(server))) {
            spoke.ensemble().ifPresent(this::learn);
            confirmed = spoke.ensemble().isPresent();
        }
    }

    private static Optional<MemberId> leader(Supplier<Optional<ServerView>> server) {
        return server.get().filter(ServerView::serving).flatMap(ServerView::leader);
    }

    private synchronized void learn(EnsembleId leaders) {
        Optional<EnsembleId> own = status.get().ensemble();
        if (own.equals(Optional.of(leaders))) {
            return;
        }
        if (hadData && own.isPresent()) {
            LOG.error("serves with data of ensemble {}, but follows a leader of ensemble {}", own.get(), leaders);
            return;
        }
        entry.adopt(self, leaders);
        status.update(now -> now.belongingTo(leaders));
        LOG.info("belongs to ensemble {}", leaders);
    }
}
