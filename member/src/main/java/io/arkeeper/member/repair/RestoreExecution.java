package io.arkeeper.member.repair;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Role;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.backup.RestoreOrder;
import io.arkeeper.core.backup.RestoreStart;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.member.disk.DiskOrder;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.RestoreFiles;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out at the start what {@link RestoreRequests} has begun, and waits as {@link RestoreStart} says. */
public record RestoreExecution(MemberContext context, MemberDisk disk) {

    private static final Logger LOG = LoggerFactory.getLogger(RestoreExecution.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** What the volume holds afterwards. */
    public DiskFinding carryOut(DiskFinding before) {
        RestoreFiles files = new RestoreFiles(disk.paths());
        Optional<RestoreOrder> begun = files.begun();
        if (begun.isEmpty() || context.stop().isGiven()) {
            return before;
        }
        RestoreOrder order = begun.get();
        boolean isSource = order.source().equals(context.self().id());
        if (!isSource || !files.isInstalled()) {
            setAside(before, order);
        }
        if (isSource) {
            files.install(
                    context.self(),
                    order.ensemble(),
                    EnsembleConfig.of(
                            Zxid.endOf(order.epoch()),
                            List.of(context.topology().get().seat(context.self().id(), Role.VOTER))));
        }
        DiskFinding found = disk.survey().find();
        context.status().update(now -> now.holding(found));
        await(order, isSource);
        if (!context.stop().isGiven() && files.begun().equals(begun)) {
            files.finish();
        }
        return found;
    }

    /** Not a second time, after an interruption. */
    private void setAside(DiskFinding found, RestoreOrder order) {
        if (found.content() != DiskContent.AWAITING_SYNC || found.config().isPresent()) {
            disk.orders().give(new DiskOrder.Resync(order.ensemble().value(), Instant.now()));
            disk.repair().resync(context.self());
            disk.prepare();
            LOG.info("moved its data aside for the restore of ensemble {}", order.ensemble());
        }
    }

    private void await(RestoreOrder order, boolean isSource) {
        while (!context.stop().isGiven()) {
            Set<MemberId> asked = new TreeSet<>(order.voters());
            asked.addAll(context.topology().get().wanted());
            Map<MemberId, PeerStatement> peers = context.questions().ask(asked);
            Verdict start = isSource
                    ? RestoreStart.ofRestored(context.self(), order.voters(), peers)
                    : RestoreStart.ofOther(order.ensemble(), peers);
            if (start.yes()) {
                return;
            }
            context.status().enter(MemberState.ASKING_PEERS, new Obstacle(Cause.RESTORING, start.reason()));
            context.stop().pause(POLL_INTERVAL);
        }
    }
}
