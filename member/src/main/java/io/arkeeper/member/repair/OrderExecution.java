package io.arkeeper.member.repair;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Role;
import io.arkeeper.core.Topology;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.Forming;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.disk.DiskOrder;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.healing.OwnResync;
import io.arkeeper.member.peers.PeerQuestions;
import io.arkeeper.member.status.CurrentStatus;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the resync or recovery that {@link Repair} accepted before the restart, unless it is outdated. */
public final class OrderExecution {

    private static final Logger LOG = LoggerFactory.getLogger(OrderExecution.class);

    private static final Duration ORDER_LIFETIME = Duration.ofHours(1); // a node may take that long to come back

    private final MemberIdentity self;
    private final MemberDisk disk;
    private final OwnResync own;
    private final CurrentStatus status;
    private final Supplier<Topology> topology;
    private final PeerQuestions questions;

    public OrderExecution(MemberContext context, MemberDisk disk, OwnResync own) {
        this.own = own;
        this.self = context.self();
        this.disk = disk;
        this.status = context.status();
        this.topology = context.topology();
        this.questions = context.questions();
    }

    public void carryOut(DiskOrder order, DiskFinding found) {
        if (!hasBegun(order, found) && order.at().plus(ORDER_LIFETIME).isBefore(Instant.now())) {
            LOG.warn("ignores the order given at {}, which may be outdated; run the command again", order.at());
            if (order instanceof DiskOrder.Resync resync && resync.own().isPresent()) {
                own.drop(resync.own().get());
            } else {
                disk.orders().forget();
            }
            return;
        }
        switch (order) {
            case DiskOrder.Resync resync ->
                resync.own().ifPresentOrElse(repair -> own.carryOut(resync, repair), this::resync);
            case DiskOrder.Reform reform -> reform(reform, found);
        }
    }

    private void resync() {
        status.enter(MemberState.CHECKING_DISK, "moves its data aside for a resync");
        disk.repair().resync(self);
        LOG.info("moved its data aside; the leader will send a full copy");
    }

    /** A resync needs no such care: it moves the snapshots first, and a volume without them has no vote. */
    private boolean hasBegun(DiskOrder order, DiskFinding found) {
        return order instanceof DiskOrder.Reform reform && found.config().equals(Optional.of(alone(reform)));
    }

    private EnsembleConfig alone(DiskOrder.Reform order) {
        return EnsembleConfig.of(
                Zxid.endOf(order.epoch()), List.of(topology.get().seat(self.id(), Role.VOTER)));
    }

    private void reform(DiskOrder.Reform order, DiskFinding found) {
        EnsembleConfig alone = alone(order);
        boolean begun = hasBegun(order, found);
        if (!begun && anotherServes(found)) {
            LOG.warn("does not form the ensemble again, because another member serves now");
            disk.orders().forget();
            return;
        }
        status.enter(MemberState.CHECKING_DISK, "copies its database before it forms the ensemble again");
        try {
            disk.repair().backUp(order);
        } catch (MemberFailure e) {
            if (begun) {
                throw e;
            }
            LOG.error(
                    "does not form the ensemble again, because its copy failed: {}; then run 'arkeeper recover' again",
                    e.getMessage());
            disk.orders().forget();
            return;
        }
        disk.repair().reform(self, order, alone);
        LOG.info(
                "forms the ensemble again from its own disk, as the only voter of configuration 0x{}",
                alone.versionText());
    }

    /** A member that serves now has a quorum, so what was decided without one no longer applies. */
    private boolean anotherServes(DiskFinding found) {
        return questions.ask(Forming.concerned(found, topology.get())).values().stream()
                .anyMatch(PeerStatement::serves);
    }
}
