package io.arkeeper.member.start;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Topology;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.OldEnsembleReport;
import io.arkeeper.member.adopt.MemberAdoption;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.AdoptionNote;
import io.arkeeper.member.disk.DiskOrder;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.peers.PeerQuestions;
import io.arkeeper.member.status.CurrentStatus;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import io.arkeeper.member.status.StopRequest;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Finds out at a member's start whether it takes part in an adoption, and says what it does there.
 *
 * <p>Only the member's main thread changes {@code adoption}, and only before the server starts. Any thread may read it.
 */
public final class AdoptionStart {
    private static final String REQUEST = "adopt"; // a key of the ConfigMap, there while the chart's value is true
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final MemberSettings settings;
    private final CurrentStatus status;
    private final StopRequest stop;
    private final Supplier<Topology> topology;
    private final PeerQuestions questions;
    private final RandomGenerator random;
    private volatile Optional<MemberAdoption> adoption = Optional.empty();

    public AdoptionStart(MemberContext context, RandomGenerator random) {
        this.settings = context.settings();
        this.status = context.status();
        this.stop = context.stop();
        this.topology = context.topology();
        this.questions = context.questions();
        this.random = random;
    }

    public Optional<MemberAdoption> current() {
        return adoption;
    }

    /** Call it before the volume's content is reported: peers must not take followed data for an ensemble's own. */
    public void resume(MemberDisk disk) {
        adoption = AdoptionNote.read(disk.paths()).map(note -> open(disk, note));
    }

    private MemberAdoption open(MemberDisk disk, AdoptionNote note) {
        return new MemberAdoption(
                settings.identity(), disk, note, random, id -> status.update(now -> now.belongingTo(id)));
    }

    /** The configuration to start with while it follows; empty where the member starts like any other. */
    public Optional<EnsembleConfig> configuration(MemberDisk disk, DiskFinding found) {
        if (adoption.isEmpty()
                && found.content() == DiskContent.EMPTY
                && !settings.identity().isObserver()
                && Files.exists(settings.config().resolve(REQUEST))) {
            awaitOrder(open(disk, new AdoptionNote(AdoptionPhase.WAITING, Optional.empty(), Optional.empty())));
        }
        if (stop.isGiven() || pending().isEmpty()) {
            return Optional.empty();
        }
        if (disk.survey().hasIncompleteCopy()) { // ZooKeeper cannot load it
            disk.orders().give(new DiskOrder.Resync(UUID.randomUUID().toString(), Instant.now()));
            disk.repair().dropIncompleteCopy();
            disk.repair().resync(settings.identity());
            disk.prepare();
        }
        if (disk.survey().find().config().isEmpty()) {
            disk.entry().beginJoining(settings.identity(), topology.get().initialConfig(), Optional.empty());
        }
        DiskFinding following = disk.survey().find();
        status.update(now -> now.holding(following));
        return following.config();
    }

    /** An empty volume never follows by itself: it may have been lost after the switch. */
    private void awaitOrder(MemberAdoption waiting) {
        adoption = Optional.of(waiting);
        activity().ifPresent(why -> status.enter(MemberState.ASKING_PEERS, why));
        while (!stop.isGiven() && waiting.phase() == AdoptionPhase.WAITING) {
            boolean exists = questions.ask(topology.get().wanted()).values().stream()
                    .anyMatch(peer -> peer instanceof PeerStatement.Answered answer && answer.knowsOfAnEnsemble());
            if (exists && waiting.cancel()) {
                adoption = Optional.empty();
                return;
            }
            stop.pause(POLL_INTERVAL);
        }
    }

    private Optional<AdoptionReport> pending() {
        return adoption.map(MemberAdoption::report).filter(AdoptionReport::isPending);
    }

    /** What the member does, until the switch. */
    public Optional<Obstacle> activity() {
        return pending()
                .map(report -> new Obstacle(
                        Cause.ADOPTING,
                        switch (report.phase()) {
                            case WAITING ->
                                "waits for 'arkeeper adopt' to name the old ensemble, because the value adopt is set";
                            case FOLLOWING -> following(report.old());
                            case HELD, SWITCHED ->
                                "has stopped following the old ensemble; 'arkeeper adopt' completes the switch";
                        }));
    }

    private static String following(OldEnsembleReport old) {
        return old.problem()
                .or(() -> old.leader()
                        .map(id -> old.lagMillis().isPresent()
                                ? "follows server " + id + " of the old ensemble, without a vote"
                                : "copies the data from server " + id + " of the old ensemble"))
                .orElseGet(() -> old.hasLeader()
                        ? "connects to the leader of the old ensemble"
                        : "the old ensemble has no leader (%s); 'arkeeper adopt' switches once it has stopped"
                                .formatted(old.states()));
    }
}
