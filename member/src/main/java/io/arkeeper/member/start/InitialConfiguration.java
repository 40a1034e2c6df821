package io.arkeeper.member.start;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Role;
import io.arkeeper.core.Topology;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.Forming;
import io.arkeeper.core.forming.FormingDecision.Form;
import io.arkeeper.core.forming.FormingDecision.Join;
import io.arkeeper.core.forming.FormingDecision.Wait;
import io.arkeeper.core.forming.NewEnsemble;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.identity.SameEnsembleCheck;
import io.arkeeper.core.identity.SameEnsembleDecision;
import io.arkeeper.core.identity.SameEnsembleDecision.SetAside;
import io.arkeeper.core.identity.SameEnsembleDecision.Start;
import io.arkeeper.member.disk.DiskOrder;
import io.arkeeper.member.disk.MemberDisk;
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
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the configuration that the server starts with: the one on the volume unless {@link SameEnsembleCheck}
 * objects, or the one that {@link Forming} decides on after asking the peers.
 */
public final class InitialConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(InitialConfiguration.class);

    private static final Duration SHORT_INTERVAL = Duration.ofMillis(100); // members of one install start together
    private static final Duration LONG_INTERVAL = Duration.ofSeconds(1);
    private static final SameEnsembleDecision NO_DATA = new Start("the volume holds no data");
    private static final int MAX_QUICK_POLLS = 100; // at the short interval: ten seconds

    private final MemberIdentity self;
    private final MemberDisk disk;
    private final CurrentStatus status;
    private final StopRequest stop;
    private final Supplier<Topology> topology;
    private final PeerQuestions questions;
    private final EarlierClaims earlierClaims;

    public InitialConfiguration(MemberContext context, MemberDisk disk, EarlierClaims earlierClaims) {
        this.earlierClaims = earlierClaims;
        this.self = context.self();
        this.disk = disk;
        this.status = context.status();
        this.stop = context.stop();
        this.topology = context.topology();
        this.questions = context.questions();
    }

    private boolean mayRestart(DiskFinding found) {
        return disk.survey().hasDatabase() && known(found).has(self.id());
    }

    private EnsembleConfig known(DiskFinding found) {
        return found.config().orElseGet(() -> topology.get().initialConfig());
    }

    private EnsembleConfig restart(DiskFinding found) {
        EnsembleConfig known = known(found);
        disk.entry().beginRestart(self, known);
        LOG.info("restarts with its data as {} of configuration 0x{}", roleIn(known), known.versionText());
        return known;
    }

    /**
     * The configuration to start with, written to disk; empty if the member was stopped before there was one.
     *
     * <p>Forming takes two steps, see {@link Forming}: the first configuration is written once all say that they never
     * served, and an election begins once all have written it. Until then the questions continue, because the others
     * may have elected a leader already.
     *
     * <p>A member with data starts after one short round of questions, unless members of another ensemble answer, see
     * {@link SameEnsembleCheck}.
     */
    public Optional<EnsembleConfig> decide(DiskFinding first) {
        DiskFinding found = first;
        for (int asked = 0; !stop.isGiven(); asked++) {
            Topology wanted = topology.get();
            boolean restarts = mayRestart(found);
            Set<MemberId> concerned = Forming.concerned(found, wanted);
            SortedMap<MemberId, PeerStatement> peers =
                    asked == 0 && restarts ? questions.askBriefly(concerned) : questions.ask(concerned);
            SameEnsembleDecision decision =
                    disk.survey().hasDatabase() ? SameEnsembleCheck.judge(self, found, peers) : NO_DATA;
            switch (decision) {
                case Start start
                when restarts -> {
                    LOG.info("starts with the data on its volume: {}", start.reason());
                    return Optional.of(restart(found));
                }
                case Start start -> {
                    Optional<EnsembleConfig> config = formOrJoin(found, wanted, peers);
                    if (config.isPresent()) {
                        return config;
                    }
                    found = disk.survey().find();
                }
                case SetAside setAside -> found = setAside(setAside);
                case SameEnsembleDecision.Wait wait ->
                    status.enter(MemberState.ASKING_PEERS, new Obstacle(wait.cause(), wait.reason()));
            }
            stop.pause(asked < MAX_QUICK_POLLS ? SHORT_INTERVAL : LONG_INTERVAL);
        }
        return Optional.empty();
    }

    private Optional<EnsembleConfig> formOrJoin(
            DiskFinding found, Topology wanted, SortedMap<MemberId, PeerStatement> peers) {
        return switch (Forming.decide(self, found, wanted, peers)) {
            case Form _ when earlierClaims.delayForming(found) -> Optional.empty();
            case Form form -> form(found, form.newEnsemble(), peers);
            case Join join -> Optional.of(join(found, join));
            case Wait wait -> {
                status.enter(MemberState.ASKING_PEERS, new Obstacle(wait.cause(), wait.reason()));
                yield Optional.empty();
            }
        };
    }

    private Optional<EnsembleConfig> form(
            DiskFinding found, NewEnsemble newEnsemble, SortedMap<MemberId, PeerStatement> peers) {
        EnsembleConfig config = newEnsemble.config();
        startForming(found, newEnsemble);
        Verdict election = Forming.mayElect(newEnsemble, self, peers);
        if (!election.yes()) {
            status.enter(MemberState.ASKING_PEERS, new Obstacle(Cause.FORMING, election.reason()));
            return Optional.empty();
        }
        LOG.info(
                "forms a new ensemble{} of voters {}",
                newEnsemble.ensemble().map(id -> " " + id).orElse(""),
                config.voters());
        return Optional.of(config);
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

    private EnsembleConfig join(DiskFinding found, Join join) {
        EnsembleConfig config = startingConfig(join.config());
        boolean keepsData = disk.survey().hasDatabase();
        Optional<EnsembleId> ensemble =
                join.ensemble().or(() -> found.ensemble().filter(own -> keepsData));
        disk.entry().beginJoining(self, config, ensemble);
        tell(found.holding(keepsData ? DiskContent.DATA : DiskContent.AWAITING_SYNC, config, ensemble));
        LOG.info(
                "joins the ensemble of voters {} as {}, without a vote until it is synced",
                config.voters(),
                roleIn(config));
        return config;
    }

    /** Done like a pending order, so that an interrupted process continues where it stopped. */
    private DiskFinding setAside(SetAside decision) {
        LOG.warn("moves its data aside and joins as a new member: {}", decision.reason());
        status.enter(MemberState.ASKING_PEERS, "moves its data aside: " + decision.reason());
        disk.orders().give(new DiskOrder.Resync(UUID.randomUUID().toString(), Instant.now()));
        disk.repair().resync(self);
        disk.prepare();
        DiskFinding emptied = disk.survey().find();
        tell(emptied);
        return emptied;
    }

    /**
     * A configuration to which this member has added itself is not committed. It gets version 0, so that the leader's
     * replaces it, and it is built again at every start until the leader has added the member.
     */
    private EnsembleConfig startingConfig(EnsembleConfig joined) {
        return joined.seat(self.id()).filter(seat -> seat.role() == Role.VOTER).isPresent()
                ? joined
                : joined.atVersion(0);
    }

    private void tell(DiskFinding found) {
        status.update(now -> now.holding(found));
    }

    private String roleIn(EnsembleConfig config) {
        return config.isVoter(self.id()) ? "voter" : "observer";
    }
}
