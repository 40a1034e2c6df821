package io.arkeeper.systemtest.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.client.ZKClientConfig;

/** Takes the steps of a seed on both ensembles, and fails at the first that gives other answers, events or znodes. */
public final class Comparison implements AutoCloseable {

    /** What happens between requests. */
    public enum Disruption {
        KILL_LEADER,
        FREEZE_LEADER,
        MOVE_SESSION,
        CLOSE_SESSION,
        EXPIRE_SESSION
    }

    private static final int REQUESTS_BETWEEN_TREES = 10;

    private interface Question<T> {
        T to(Side side) throws Exception;
    }

    private final long seed;
    private final Random random;
    private final RandomRequests requests;
    private final Side plain;
    private final Side members;
    private final ExecutorService sides = Executors.newFixedThreadPool(2);
    private final List<String> compared = new ArrayList<>();
    private int steps;

    public Comparison(long seed, Servers plain, Servers members, ZKClientConfig config) {
        this.seed = seed;
        this.random = new Random(seed);
        this.requests = new RandomRequests(random);
        this.plain = new Side(plain, config);
        this.members = new Side(members, config);
    }

    /**
     * @param between the number of requests before, between and after the disruptions
     * @return the answers and events that both ensembles gave
     */
    public List<String> run(List<Disruption> disruptions, int between) throws InterruptedException {
        take(new Step("open the sessions", true, Side::begin));
        send(between);
        for (Disruption disruption : disruptions) {
            take(step(disruption));
            send(between);
        }
        System.out.printf(
                "seed %d: %d steps gave the same answers and %d events%n", seed, steps, compared.size() - steps);
        return compared;
    }

    private void send(int count) throws InterruptedException {
        for (int sent = 1; sent <= count; sent++) {
            take(requests.next());
            if (sent % REQUESTS_BETWEEN_TREES == 0) {
                int server = random.nextInt(Servers.COUNT);
                Map<String, String> tree = same("the znodes of server " + server, side -> side.tree(server));
                requests.aimAt(tree.keySet());
            }
        }
    }

    private Step step(Disruption disruption) {
        int session = random.nextInt(Side.SESSIONS);
        int server = random.nextInt(Servers.COUNT);
        List<Op> ephemerals = requests.ephemerals();
        Step.Action action = switch (disruption) {
            case KILL_LEADER, FREEZE_LEADER ->
                side -> {
                    side.loseLeader(disruption == Disruption.FREEZE_LEADER);
                    List<Object> answers = new ArrayList<>();
                    for (int reconnecting : RandomRequests.RECONNECTING) {
                        answers.add(side.move(reconnecting, server));
                    }
                    return answers;
                };
            case MOVE_SESSION -> side -> side.move(session, server);
            case CLOSE_SESSION -> side -> side.replace(session, server);
            case EXPIRE_SESSION -> side -> side.expire(server, ephemerals);
        };
        return new Step("%s (session %d, server %d)".formatted(disruption, session, server), false, action);
    }

    private void take(Step step) throws InterruptedException {
        compared.addAll(same(step.text(), side -> side.take(step)));
        steps++;
    }

    private <T> T same(String what, Question<T> question) throws InterruptedException {
        String where = "seed %d, step %d: %s".formatted(seed, steps, what);
        Future<T> ofPlain = sides.submit(() -> question.to(plain));
        Future<T> ofMembers = sides.submit(() -> question.to(members));
        T expected = answer(ofPlain, where + ": plain ZooKeeper failed");
        assertThat(answer(ofMembers, where + ": the members failed"))
                .as("%s; expected is what plain ZooKeeper gave", where)
                .isEqualTo(expected);
        return expected;
    }

    private static <T> T answer(Future<T> answer, String failure) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw new AssertionError(failure, e);
        }
    }

    @Override
    public void close() {
        sides.shutdownNow();
        sides.close();
        plain.close();
        members.close();
    }
}
