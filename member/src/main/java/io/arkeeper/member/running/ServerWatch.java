package io.arkeeper.member.running;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.Topology;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.ElectionOutlook;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.start.Restarting;
import io.arkeeper.core.start.Starting;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.disk.VolumeGauge;
import io.arkeeper.member.peers.PeerQuestions;
import io.arkeeper.member.record.FirstElection;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.CurrentStatus;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import io.arkeeper.member.status.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks the embedded server five times a second, more often in the first seconds, and updates the member's status.
 *
 * <p>It uses threads of its own because the server's locks may be held while a name server does not answer; probes read
 * the last status and never wait.
 *
 * <p>Only the thread {@code server-watch} writes {@code served} and {@code serving}, and only {@code election-outlook},
 * which may wait for other members, writes {@code outlook}.
 */
final class ServerWatch implements AutoCloseable {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
    private static final Duration STARTUP_CHECK_INTERVAL = Duration.ofMillis(20); // clients wait for the start
    private static final Duration FAST_START = Duration.ofSeconds(5); // a longer one needs the processor for its data
    private static final Obstacle ELECTION = new Obstacle(Cause.ELECTING, "looking for a leader");
    private static final Duration PEER_POLL_INTERVAL = Duration.ofSeconds(2);

    private final MemberIdentity self;
    private final EmbeddedServer server;
    private final boolean isAlone;
    private final VolumeGauge gauge;
    private final EnsembleIdRecorder recorder;
    private final FirstElection firstElection;
    private final CurrentStatus status;
    private final Supplier<Topology> topology;
    private final PeerQuestions questions;
    private final Supplier<Optional<Obstacle>> adopting;
    private final Supplier<Optional<Obstacle>> refusal;
    private final Consumer<String> whenForeign;
    private final Loop checking = new Loop("server-watch", this::pause, this::check);
    private final Loop explaining = new Loop("election-outlook", PEER_POLL_INTERVAL, this::explain);
    private final long createdNanos = System.nanoTime();
    private volatile boolean served;
    private volatile boolean serving;
    private volatile Obstacle outlook = ELECTION;

    /**
     * @param adopting what the member does while it takes over an old ensemble
     * @param refusal why it refuses clients although its server serves
     * @param whenForeign is told why the member must stop electing: its next start would decide otherwise
     */
    ServerWatch(
            MemberContext context,
            EmbeddedServer server,
            VolumeGauge gauge,
            EnsembleIdRecorder recorder,
            FirstElection firstElection,
            Supplier<Optional<Obstacle>> adopting,
            Supplier<Optional<Obstacle>> refusal,
            Consumer<String> whenForeign) {
        this.self = context.self();
        this.server = server;
        this.isAlone = context.settings().isAlone();
        this.gauge = gauge;
        this.recorder = recorder;
        this.firstElection = firstElection;
        this.status = context.status();
        this.topology = context.topology();
        this.questions = context.questions();
        this.adopting = adopting;
        this.refusal = refusal;
        this.whenForeign = whenForeign;
    }

    void start() {
        checking.start();
        explaining.start();
    }

    private Duration pause() {
        boolean isYoung = System.nanoTime() - createdNanos < FAST_START.toNanos();
        return served || !isYoung ? CHECK_INTERVAL : STARTUP_CHECK_INTERVAL;
    }

    private void check() {
        Optional<ServerView> view = server.view();
        if (view.isEmpty()) {
            return; // still loading its database
        }
        serving = view.get().serving();
        if (serving && !served) {
            recorder.serves(); // may fail, and is tried again then
            firstElection.served();
            served = true;
        }
        Optional<Obstacle> activity = server.stalledDisk()
                .map(limit -> stalled("a write of the transaction log", limit))
                .or(() -> server.syncTime()
                        .filter(gauge::hangsFor)
                        .map(limit -> stalled("the measurement of its free space", limit)))
                .or(adopting)
                .or(() -> refusal.get().filter(_ -> serving));
        if (activity.isPresent()) {
            status.enter(MemberState.RUNNING, activity.get());
        } else if (serving) {
            status.enter(MemberState.RUNNING, sentence(view.get()) + difference(view.get()));
        } else {
            status.enter(
                    MemberState.RUNNING,
                    firstElection.obstacle(view.get().config()).orElse(outlook));
        }
        status.update(now -> now.observing(view, System.nanoTime()));
    }

    private static Obstacle stalled(String call, Duration limit) {
        return new Obstacle(
                Cause.DISK_STALLED,
                "its disk is stalled: %s has not ended within %d ms".formatted(call, limit.toMillis()));
    }

    private String sentence(ServerView view) {
        String epoch = view.epoch().isPresent() ? " in epoch " + view.epoch().getAsLong() : "";
        if (view.role() == ServerRole.LEADER) {
            int voters = view.config().voters().size();
            return "leads %d %s%s".formatted(voters, voters == 1 ? "voter" : "voters", epoch);
        }
        String leader = view.leader().map(self::podName).orElse("a leader");
        if (view.role() == ServerRole.OBSERVER) {
            return "observes %s%s, without a vote".formatted(leader, epoch);
        }
        return view.config().isVoter(self.id())
                ? "follows %s as voter%s".formatted(leader, epoch)
                : "follows %s%s, without a vote: it is not in the configuration yet".formatted(leader, epoch);
    }

    private String difference(ServerView view) {
        if (view.differsSince().isEmpty()) {
            return "";
        }
        String zxid = Long.toHexString(view.differsSince().getAsLong());
        return "; since transaction 0x%s its data differ from the leader's".formatted(zxid) + ": run 'arkeeper doctor'";
    }

    private void explain() {
        if (serving) {
            recorder.confirm(server::view);
        }
        if (serving || server.view().isEmpty() || adopting.get().isPresent()) {
            outlook = ELECTION;
            return;
        }
        MemberStatus now = status.get();
        EnsembleConfig config = now.config().orElseGet(() -> topology.get().initialConfig());
        DiskContent content = now.content().orElse(DiskContent.EMPTY);
        DiskFinding own = DiskFinding.NOTHING.holding(content, config, now.ensemble());
        SortedMap<MemberId, PeerStatement> peers =
                questions.ask(isAlone ? List.of() : Starting.alwaysAsked(own, topology.get()));
        outlook = StoredNames.obstacle(config, topology.get(), self)
                .orElseGet(() -> ElectionOutlook.explain(
                        config, now.server().flatMap(ServerView::proposed), self.id(), content, peers));
        if (server.view()
                .filter(view -> !view.serving() && view.config().equals(config))
                .isPresent()) {
            Restarting.reason(self, own, peers).ifPresent(whenForeign);
        }
    }

    @Override
    public void close() {
        checking.close();
        explaining.close();
    }
}
