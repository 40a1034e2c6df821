package io.arkeeper.core.life;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.life.Life.Api;
import io.arkeeper.core.life.Pod.Phase;
import io.arkeeper.core.membership.Departure;
import io.arkeeper.core.membership.Plan;
import io.arkeeper.core.membership.PlannerRules;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.core.membership.WantedConfiguration;
import io.arkeeper.core.membership.World;
import io.arkeeper.core.start.Restarting;
import io.arkeeper.core.start.RivalCheck;
import io.arkeeper.core.start.StartDecision;
import io.arkeeper.core.start.StartDecision.ServerConfig;
import io.arkeeper.core.start.Starting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** The steps that members and Kubernetes take by themselves. Each returns whether it has changed anything. */
final class Members {

    record Step(String text, BiPredicate<Life, Pod> take) {}

    private record Decided(StartDecision decision, SortedMap<MemberId, PeerStatement> remembered) {}

    private static final int MOST_ROUNDS = 100;

    private final Rules rules;
    private final Quorum quorum;
    private final List<Step> steps;
    private final Map<List<Object>, Decided> decisions = new HashMap<>();
    private final Map<List<Object>, Integer> wantedSizes = new HashMap<>();
    private final Map<List<Object>, Boolean> departures = new HashMap<>();
    private final Map<List<Object>, Boolean> restarts = new HashMap<>();
    private final Map<World, Plan> plans = new HashMap<>();

    Members(Rules rules) {
        this.rules = rules;
        this.quorum = new Quorum(rules);
        this.steps = List.of(
                new Step("starts", Members::start),
                new Step("reads the ConfigMap", Members::readConfigMap),
                new Step("asks its peers", this::decide),
                new Step("hears votes", quorum::hear),
                new Step("follows", quorum::follow),
                new Step("is elected", quorum::elect),
                new Step("asks why it has no leader", this::explain),
                new Step("logs what its leader has", quorum::replicate),
                new Step("looks for rivals", this::lookForRivals),
                new Step("changes the membership", this::plan),
                new Step("writes the record", Members::writeRecord),
                new Step("is scaled away", Members::scaleAway));
    }

    /** In the order of a run without faults. */
    List<Step> steps() {
        return steps;
    }

    Quorum quorum() {
        return quorum;
    }

    /** Takes steps until none is left. A pod is scaled away last, as its grace period allows. */
    void settle(Life life) {
        for (int round = 0; round < MOST_ROUNDS; round++) {
            boolean hasChanged = false;
            for (Step step : steps) {
                boolean waits = hasChanged && step.equals(steps.getLast());
                for (Pod pod : life.pods) {
                    hasChanged |= !waits && step.take().test(life, pod);
                }
            }
            if (!hasChanged) {
                return;
            }
        }
        throw new Violation("the members do not come to rest: %s", life);
    }

    private static boolean start(Life life, Pod pod) {
        if (pod.runs() || pod.isKeptDown || pod.ordinal >= life.replicas) {
            return false;
        }
        pod.enter(Phase.ASKING);
        pod.servers = life.servers;
        if (pod.volume.equals(Volume.NEW)) {
            pod.volume = Volume.NEW.holding(DiskContent.EMPTY, (pod.volumes << 4) + pod.ordinal + 1, Config.NONE);
        }
        return true;
    }

    private static boolean readConfigMap(Life life, Pod pod) {
        boolean isNew = pod.runs() && pod.servers != life.servers;
        pod.servers = isNew ? life.servers : pod.servers;
        return isNew;
    }

    private static boolean scaleAway(Life life, Pod pod) {
        boolean isSurplus = pod.runs() && pod.ordinal >= life.replicas;
        if (isSurplus) {
            life.stop(pod);
        }
        return isSurplus;
    }

    private boolean decide(Life life, Pod pod) {
        if (pod.phase != Phase.ASKING) {
            return false;
        }
        Decided decided = decisions.computeIfAbsent(factsOf(life, pod), _ -> ask(life, pod));
        Volume before = pod.volume;
        boolean remembersMore = !decided.remembered().equals(pod.remembered);
        pod.remembered = decided.remembered();
        switch (decided.decision()) {
            case StartDecision.Restart restart -> startServer(life, pod, restart.config());
            case StartDecision.Join join -> {
                DiskContent content = before.hasDatabase() ? before.content() : DiskContent.AWAITING_SYNC;
                pod.volume = before.holding(content, Volume.number(join.ensemble()), before.config());
                startServer(life, pod, join.config());
            }
            case StartDecision.Form form -> form(life, pod, form);
            case StartDecision.SetAside _ -> {
                life.promises.onSettingAside(life, pod);
                pod.volume = Volume.SET_ASIDE;
            }
            case StartDecision.Wait _ -> {}
        }
        return remembersMore || pod.phase != Phase.ASKING || !pod.volume.equals(before);
    }

    /** All that a decision depends on, because the real rules are too slow to be asked twice. */
    private static List<Object> factsOf(Life life, Pod asking) {
        List<Object> facts =
                new ArrayList<>(List.of(asking.ordinal, asking.volume.hasDatabase(), asking.remembered, life.scale()));
        for (Pod pod : life.pods) {
            Volume volume = pod.volume;
            facts.add(
                    asking.hears(pod)
                            ? List.of(volume.content(), volume.ensemble(), volume.config(), pod.servers, pod.serves())
                            : List.of());
        }
        return facts;
    }

    private Decided ask(Life life, Pod pod) {
        Starting starting = new Starting(
                pod.identity(),
                pod.volume.finding(),
                pod.volume.hasDatabase(),
                Config.topology(pod.servers),
                life.scale());
        SortedMap<MemberId, PeerStatement> answers =
                starting.remembering(pod.remembered, life.answersTo(pod, starting.asked()));
        StartDecision decision = rules.decide(starting, answers);
        if (decision instanceof StartDecision.Wait(var obstacle)
                && (obstacle.sentence().length() < 20
                        || obstacle.sentence().contains("\n")
                        || obstacle.sentence().endsWith("."))) {
            throw new Violation("%s waits without a reason that fits into a message: %s", pod, obstacle);
        }
        SortedMap<MemberId, PeerStatement> foreign = new TreeMap<>(answers);
        foreign.values()
                .removeIf(peer ->
                        !peer.holdsDataOfOtherEnsembleThan(starting.own().ensemble()));
        return new Decided(decision, Collections.unmodifiableSortedMap(foreign));
    }

    private void form(Life life, Pod pod, StartDecision.Form form) {
        Config config = Config.of(form.newEnsemble().config());
        life.promises.onForming(life, pod, config);
        pod.volume = pod.volume.holding(
                DiskContent.FORMING, Volume.number(form.newEnsemble().ensemble()), config);
        if (form.mayElect().yes()) {
            pod.volume = pod.volume.logging(0, 0, Config.NONE);
            startServer(life, pod, ServerConfig.of(form.newEnsemble().config()));
        }
    }

    private void startServer(Life life, Pod pod, ServerConfig config) {
        Config before = pod.volume.config();
        pod.remembered = Collections.emptySortedMap();
        pod.enter(Phase.ELECTING);
        life.promises.onServerStart(life, pod);
        pod.record = life.readableRecord()
                .filter(record -> record.real().concerns(Volume.id(pod.volume.ensemble()), config.newest()));
        Config newest = Config.of(config.newest());
        pod.volume = pod.volume.with(pod.record
                .map(Noted::config)
                .filter(recorded -> recorded.version() > newest.version())
                .orElse(newest));
        life.promises.onConfigured(life, pod, before);
    }

    /** A member that must not have started ends its process, and then waits. */
    private boolean explain(Life life, Pod pod) {
        Volume own = pod.volume;
        int others = life.set(other -> pod.hears(other) && other.volume.ensemble() != own.ensemble());
        int serving = life.set(other -> pod.hears(other) && other.serves());
        if (pod.phase != Phase.ELECTING || (others | serving) == 0) {
            return false;
        }
        boolean ends = restarts.computeIfAbsent(
                factsOf(life, pod),
                _ -> Restarting.reason(
                                pod.identity(),
                                own.finding(),
                                life.answersTo(pod, Starting.alwaysAsked(own.finding(), Config.topology(pod.servers))))
                        .isPresent());
        if (ends) {
            life.stop(pod);
        }
        return ends;
    }

    private boolean lookForRivals(Life life, Pod leader) {
        int absent = life.set(pod -> leader.hears(pod) && pod != leader && !pod.follows(leader));
        if (leader.phase != Phase.LEADING || absent == 0 || !rules.looksForRivals()) {
            return false;
        }
        Volume own = leader.volume;
        Config asked = new Config(0, absent & (own.config().voters() | (1 << wanted(life, leader)) - 1));
        Optional<RivalCheck.Rival> rival = RivalCheck.find(
                leader.identity(),
                Volume.id(own.ensemble()).orElseThrow(),
                own.config().real(),
                life.answersTo(leader, asked.real().voters()));
        if (rival.isPresent()) {
            life.promises.onGivingWay(leader);
            life.stop(leader);
            leader.volume = rival.get().setsDataAside() ? Volume.SET_ASIDE : own;
        }
        return rival.isPresent();
    }

    /** 0 if the membership stays as it is. */
    private int wanted(Life life, Pod leader) {
        Config config = new Config(0, leader.volume.config().voters());
        return wantedSizes.computeIfAbsent(
                List.of(leader.servers, config, life.scale()),
                _ -> WantedConfiguration.of(
                                Config.topology(leader.servers), config.real(), life.scale(), new Scale.Deleted())
                        .wanted()
                        .map(wanted -> wanted.voters().size())
                        .orElse(0));
    }

    private boolean asksToLeave(Life life, Pod pod) {
        return pod.ordinal >= life.replicas
                && departures.computeIfAbsent(
                        List.of(pod.ordinal, pod.servers, life.scale()),
                        _ -> Departure.judge(pod.identity(), Config.topology(pod.servers), life.scale())
                                .yes());
    }

    private boolean plan(Life life, Pod leader) {
        if (leader.phase != Phase.LEADING || wanted(life, leader) == 0) {
            return false;
        }
        Volume own = leader.volume;
        World world = new World(
                wanted(life, leader),
                0,
                own.config().voters(),
                0,
                life.set(pod -> pod == leader || pod.follows(leader)),
                life.set(pod -> leader.hears(pod) && pod.phase == Phase.ELECTING),
                life.set(pod -> leader.hears(pod) && asksToLeave(life, pod)),
                leader.ordinal,
                own.proposed().exists());
        Plan plan = plans.computeIfAbsent(world, this::checkedPlan);
        return plan.isChange() && quorum.propose(life, leader, plan.voters());
    }

    private Plan checkedPlan(World world) {
        Plan plan = rules.planner().next(world);
        PlannerRules.violation(world, plan).ifPresent(sentence -> {
            throw new Violation("%s", sentence);
        });
        return plan;
    }

    private static boolean writeRecord(Life life, Pod leader) {
        if (leader.phase != Phase.LEADING || life.api != Api.ANSWERS || Quorum.isProposing(leader)) {
            return false;
        }
        Volume own = leader.volume;
        long zxid = Zxid.counter(own.zxid()) == 0 ? 0 : own.zxid();
        Optional<Noted> record = Optional.of(new Noted(own.ensemble(), own.config(), own.epoch(), zxid, own.entries()));
        boolean isOnlyLeader = life.set(pod -> pod.phase == Phase.LEADING) == leader.bit();
        boolean isNew = !record.equals(life.record);
        life.record = record;
        return isNew && isOnlyLeader; // two leaders would take turns forever
    }
}
