package io.arkeeper.cli.operation.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.Printable;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Sends a request for znodes to a member that can answer it. A read is repeated elsewhere, a change never. */
final class DataMembers {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(8); // a page may wait 5 s for its turn
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(35); // a member closes the connection after 30 s
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int OK = 200;
    private static final int NOT_NOW = 503; // and nothing was changed
    private static final int UNFINISHED = 502;

    private final Ensemble ensemble;
    private final Duration patience;
    private volatile Optional<EnsembleState> known = Optional.empty(); // until a member fails to answer

    /** @param patience how long it waits for a member that can answer, as during an election */
    DataMembers(Ensemble ensemble, Duration patience) {
        this.ensemble = ensemble;
        this.patience = patience;
    }

    /** An answer, and the member that gave it. */
    record Reply(String pod, Tree fields) {}

    /** Reads what the leader has, which is every acknowledged change. */
    Reply read(DataRequest request) {
        return ask(request, DataMembers::leader, Optional.empty());
    }

    /**
     * Reads from a member that has the request's zxid. The leader comes last, because all writes wait for it.
     *
     * @param preferred the member that answered before
     */
    Reply readAnywhere(DataRequest request, Optional<String> preferred) {
        return ask(
                request,
                state -> serving(state).stream()
                        .sorted(Comparator.comparing((String pod) -> !preferred.equals(Optional.of(pod)))
                                .thenComparing(leader(state)::contains))
                        .toList(),
                Optional.empty());
    }

    /** The known state can be from before an upgrade, so only a new one leads to a refusal. */
    void refuseOld() {
        if (state().members().values().stream().anyMatch(OldMembers::isOld)) {
            known = Optional.empty();
            OldMembers.refuse(state().members().values());
        }
    }

    Reply change(DataRequest request, String path) {
        return ask(request, DataMembers::leader, Optional.of(path));
    }

    /** The answers of all serving members that give one; at least one. */
    List<Tree> readAll(DataRequest request) {
        EnsembleState state = state();
        String body = json(request);
        Map<String, CompletableFuture<HttpGet.Answer>> asked = new TreeMap<>();
        serving(state).forEach(pod -> asked.put(pod, send(state, pod, request, body)));
        long deadline = System.nanoTime() + Ensemble.SHORT.toNanos();
        List<Tree> answers = new ArrayList<>();
        Map<String, HttpGet.Answer> failed = new TreeMap<>();
        asked.forEach((pod, pending) -> {
            HttpGet.Answer answer = await(pending, Duration.ofNanos(deadline - System.nanoTime()));
            if (answer.status() == OK) {
                answers.add(fields(pod, answer));
            } else {
                failed.put(pod, answer);
            }
        });
        if (!failed.isEmpty() || asked.size() < state.pods().size()) {
            known = Optional.empty();
        }
        if (answers.isEmpty()) {
            throw noAnswer(state, failed);
        }
        return answers;
    }

    private Reply ask(DataRequest request, Function<EnsembleState, List<String>> pods, Optional<String> changedPath) {
        boolean changes = changedPath.isPresent();
        String body = json(request);
        long start = System.nanoTime();
        for (int round = 0; ; round++) {
            EnsembleState state = state();
            Map<String, HttpGet.Answer> failed = new TreeMap<>();
            for (String pod : pods.apply(state)) {
                HttpGet.Answer answer = await(send(state, pod, request, body), changes ? CHANGE_TIMEOUT : READ_TIMEOUT);
                int status = answer.status();
                if (status == OK) {
                    return new Reply(pod, fields(pod, answer));
                }
                if (status >= 400 && status < 500) {
                    throw new CommandFailure(ExitCode.BAD_INPUT, plain(answer.body()));
                }
                known = Optional.empty();
                if (changes && !answer.isUnsent() && status != NOT_NOW) {
                    throw unfinished(pod, answer, changedPath.get());
                }
                failed.put(pod, answer);
            }
            known = Optional.empty();
            if (round > 0 && System.nanoTime() - start > patience.toNanos()) {
                throw noAnswer(state, failed);
            }
            if (round > 0) {
                pause();
            }
        }
    }

    private static CommandFailure unfinished(String pod, HttpGet.Answer answer, String path) {
        return new CommandFailure(
                ExitCode.MEMBER_FAILED,
                plain(
                        answer.status() == UNFINISHED
                                ? answer.body()
                                : "%s did not confirm the change (%s); read %s to see whether it was changed"
                                        .formatted(pod, answer.body().strip(), path)));
    }

    private CommandFailure noAnswer(EnsembleState state, Map<String, HttpGet.Answer> failed) {
        List<String> reasons = new ArrayList<>();
        failed.forEach((pod, answer) -> reasons.add(pod + ": " + plain(answer.body())));
        return new CommandFailure(
                ExitCode.NO_QUORUM,
                "no member of %s has current data to show (%s); run 'arkeeper doctor %s%s'"
                        .formatted(
                                ensemble.name(),
                                failed.isEmpty() ? state.health().sentence() : String.join("; ", reasons),
                                ensemble.name(),
                                ensemble.options()));
    }

    private EnsembleState state() {
        requireNoInterrupt();
        EnsembleState state = known.orElseGet(ensemble::state);
        known = Optional.of(state);
        return state;
    }

    private static List<String> leader(EnsembleState state) {
        return state.health().leader().map(MemberReport::name).stream().toList();
    }

    private static List<String> serving(EnsembleState state) {
        return state.members().values().stream()
                .filter(MemberReport::ready)
                .map(MemberReport::name)
                .sorted()
                .toList();
    }

    /** In a thread of its own, because a socket's read ignores interrupts. */
    private CompletableFuture<HttpGet.Answer> send(EnsembleState state, String pod, DataRequest request, String body) {
        String route = DataRequest.route(request.getClass());
        return ParallelRequests.ask(() -> ensemble.postControl(pod, state.controlPort(pod), route, body));
    }

    private static HttpGet.Answer await(CompletableFuture<HttpGet.Answer> pending, Duration timeout) {
        try {
            return pending.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return new HttpGet.Answer(0, "no answer in time");
        } catch (ExecutionException e) {
            return ParallelRequests.answer(pending); // throws the cause
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static void requireNoInterrupt() {
        if (Thread.currentThread().isInterrupted()) {
            throw interrupted();
        }
    }

    private static CancellationException interrupted() {
        Thread.currentThread().interrupt();
        return new CancellationException("interrupted");
    }

    private static String json(DataRequest request) {
        String json = JsonText.of(request.toMap());
        if (!UTF_8.newEncoder().canEncode(json)) { // it would arrive as '?', which is another znode's name
            throw new CommandFailure(ExitCode.BAD_INPUT, "the path or text has half of a Unicode character");
        }
        return json;
    }

    private static Tree fields(String pod, HttpGet.Answer answer) {
        Function<String, RuntimeException> unreadable = why -> new CommandFailure(ExitCode.MEMBER_FAILED, plain(why));
        try {
            Map<String, Object> fields = JsonText.parse(answer.body());
            if (fields != null) {
                return Tree.strict("the answer of " + pod, fields, unreadable);
            }
        } catch (IOException e) {
            // the parser's message would quote the data
        }
        throw unreadable.apply("the answer of %s is cut off, or is not JSON".formatted(pod));
    }

    /** Messages quote paths, which may have characters that a terminal would obey. */
    static String plain(String text) {
        return Printable.of(text.strip());
    }
}
