package io.arkeeper.member.start;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Topology;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.NewEnsemble;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.core.start.StartDecision;
import io.arkeeper.core.start.StartDecision.Form;
import io.arkeeper.core.start.StartDecision.Join;
import io.arkeeper.core.start.StartDecision.Restart;
import io.arkeeper.core.start.StartDecision.ServerConfig;
import io.arkeeper.core.start.StartDecision.SetAside;
import io.arkeeper.core.start.StartDecision.Wait;
import io.arkeeper.core.start.Starting;
import io.arkeeper.member.disk.DiskOrder;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.membership.WantedReplicas;
import io.arkeeper.member.peers.PeerQuestions;
import io.arkeeper.member.status.CurrentStatus;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import io.arkeeper.member.status.StopRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the peers, lets {@link Starting} decide, and writes to the volume what that decision needs. */
public final class InitialConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(InitialConfiguration.class);

    private static final Duration SHORT_INTERVAL = Duration.ofMillis(100); // members of one install start together
    private static final Duration LONG_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_QUICK_POLLS = 100; // at the short interval: ten seconds

    private final MemberIdentity self;
    private final MemberDisk disk;
    private final CurrentStatus status;
    private final StopRequest stop;
    private final Supplier<Topology> topology;
    private final PeerQuestions questions;
    private final boolean isAlone;
    private final WantedReplicas sizes;
    private final EarlierClaims earlierClaims;

    /** @param scales asks Kubernetes how many pods a StatefulSet wants */
    public InitialConfiguration(
            MemberContext context, MemberDisk disk, Function<String, Scale> scales, EarlierClaims earlierClaims) {
        this.earlierClaims = earlierClaims;
        this.isAlone = context.settings().isAlone();
        this.sizes = new WantedReplicas(scales, context.self());
        this.self = context.self();
        this.disk = disk;
        this.status = context.status();
        this.stop = context.stop();
        this.topology = context.topology();
        this.questions = context.questions();
    }

    /**
     * The configuration to start with, written to disk; empty if the member was stopped before there was one.
     *
     * <p>Forming takes two steps: the first configuration is written once all say that they never served, and an
     * election begins once all have written it. Until then the questions continue, because the others may have elected
     * a leader already.
     *
     * <p>Kubernetes is asked only if the member can neither restart nor join, so it delays neither.
     */
    public Optional<ServerConfig> decide(DiskFinding first) {
        DiskFinding found = first;
        SortedMap<MemberId, PeerStatement> peers = new TreeMap<>();
        for (int asked = 0; !stop.isGiven(); asked++) {
            Starting starting = new Starting(self, found, disk.survey().hasDatabase(), topology.get(), sizes.voters());
            peers = starting.remembering(
                    peers, ask(starting, asked == 0 && !disk.entry().takeMarkToAskAgain()));
            StartDecision decision = starting.decide(peers);
            if (!(decision instanceof Restart || decision instanceof Join)) {
                sizes.refreshVoters();
                if (starting.needsMoreAnswersFor(sizes.voters())) {
                    continue;
                }
            }
            Optional<ServerConfig> config = carryOut(decision, found);
            if (config.isPresent()) {
                return config;
            }
            found = disk.survey().find();
            stop.pause(asked < MAX_QUICK_POLLS ? SHORT_INTERVAL : LONG_INTERVAL);
        }
        return Optional.empty();
    }

    private SortedMap<MemberId, PeerStatement> ask(Starting starting, boolean isFirst) {
        Set<MemberId> ids = isAlone ? Set.of() : starting.asked();
        return isFirst && starting.restarts() ? questions.askBriefly(ids) : questions.ask(ids);
    }

    private Optional<ServerConfig> carryOut(StartDecision decision, DiskFinding found) {
        return switch (decision) {
            case Restart restart -> Optional.of(restart(restart));
            case Join join -> Optional.of(join(found, join));
            case Form _ when earlierClaims.delayForming(found) -> Optional.empty();
            case Form form -> form(found, form);
            case SetAside setAside -> {
                setAside(setAside);
                yield Optional.empty();
            }
            case Wait wait -> {
                status.enter(MemberState.ASKING_PEERS, wait.obstacle());
                yield Optional.empty();
            }
        };
    }

    private ServerConfig restart(Restart restart) {
        EnsembleConfig newest = restart.config().newest();
        LOG.info("starts with the data on its volume: {}", restart.reason());
        disk.entry().beginRestart(self, restart.config().first());
        LOG.info("restarts with its data as {} of configuration 0x{}", roleIn(newest), newest.versionText());
        return restart.config();
    }

    private Optional<ServerConfig> form(DiskFinding found, Form form) {
        NewEnsemble newEnsemble = form.newEnsemble();
        startForming(found, newEnsemble);
        if (!form.mayElect().yes()) {
            status.enter(
                    MemberState.ASKING_PEERS,
                    new Obstacle(Cause.FORMING, form.mayElect().reason()));
            return Optional.empty();
        }
        LOG.info(
                "forms a new ensemble{} of voters {}",
                newEnsemble.ensemble().map(id -> " " + id).orElse(""),
                newEnsemble.config().voters());
        return Optional.of(ServerConfig.of(newEnsemble.config()));
    }

    private void startForming(DiskFinding found, NewEnsemble newEnsemble) {
        boolean begun = found.content() == DiskContent.FORMING
                && found.config().equals(Optional.of(newEnsemble.config()))
                && found.ensemble().equals(newEnsemble.ensemble())
                && disk.survey().isMarkedToForm();
        if (!begun) {
            disk.entry().beginForming(self, newEnsemble);
            tell(found.holding(DiskContent.FORMING, newEnsemble.config(), newEnsemble.ensemble()));
        }
    }

    private ServerConfig join(DiskFinding found, Join join) {
        EnsembleConfig config = join.config().newest();
        DiskContent content = disk.survey().hasDatabase() ? DiskContent.DATA : DiskContent.AWAITING_SYNC;
        if (content == DiskContent.AWAITING_SYNC) {
            disk.entry().forgetConfigsAfter(config);
        }
        disk.entry().beginJoining(self, join.config().first(), join.ensemble());
        tell(found.holding(content, config, join.ensemble()));
        LOG.info(
                "joins the ensemble of voters {} as {}, without a vote until it is synced",
                config.voters(),
                roleIn(config));
        return join.config();
    }

    /** Done like a pending order, so that an interrupted process continues where it stopped. */
    private void setAside(SetAside decision) {
        LOG.warn("moves its data aside and joins as a new member: {}", decision.reason());
        status.enter(MemberState.ASKING_PEERS, "moves its data aside: " + decision.reason());
        disk.orders().give(new DiskOrder.Resync(UUID.randomUUID().toString(), Instant.now()));
        disk.repair().resync(self);
        disk.prepare();
        tell(disk.survey().find());
    }

    private void tell(DiskFinding found) {
        status.update(now -> now.holding(found));
    }

    private String roleIn(EnsembleConfig config) {
        return config.isVoter(self.id()) ? "voter" : "observer";
    }
}
