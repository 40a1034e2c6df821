package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * What all members answer at one path of their control ports.
 *
 * @param failures a sentence for each other pod
 */
record MemberAnswers<T extends Record & JsonObject>(
        SequencedMap<String, T> answers, SequencedMap<String, String> failures) {

    /**
     * Asks only members that have told their version, because an old one can take a password for a user's name. A busy member
     * gets as much time for that as for its counts.
     *
     * @throws CommandFailure if no member answers, or one is too old
     */
    static <T extends Record & JsonObject> MemberAnswers<T> of(
            Ensemble ensemble, EnsembleState state, String path, Class<T> type) {
        OldMembers.refuse(state.members().values());
        MemberAnswers<MemberReport> late = ask(
                ensemble,
                podsWithout(state, state.members()),
                state::controlPort,
                MemberReport.PATH,
                MemberReport.class);
        OldMembers.refuse(late.answers.values());
        MemberAnswers<T> all = ask(ensemble, podsWithout(state, late.failures), state::controlPort, path, type);
        all.failures.putAll(late.failures);
        if (all.answers.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.TOO_LATE,
                    Stream.concat(
                                    Stream.of(
                                            "No member of %s sent its counts; 'arkeeper status %s%s' shows their state."
                                                    .formatted(ensemble.name(), ensemble.name(), ensemble.options())),
                                    all.failures.values().stream())
                            .toList());
        }
        return all;
    }

    private static List<String> podsWithout(EnsembleState state, Map<String, ?> entries) {
        return state.podNames().stream()
                .filter(pod -> !entries.containsKey(pod))
                .toList();
    }

    static <T extends Record & JsonObject> MemberAnswers<T> ask(
            Ensemble ensemble, List<String> pods, ToIntFunction<String> controlPorts, String path, Class<T> type) {
        Map<String, CompletableFuture<HttpGet.Answer>> asked = new LinkedHashMap<>();
        for (String pod : pods) {
            asked.put(
                    pod,
                    ParallelRequests.ask(
                            () -> ensemble.getControl(pod, controlPorts.applyAsInt(pod), path, Ensemble.SHORT)));
        }
        MemberAnswers<T> all = new MemberAnswers<>(new LinkedHashMap<>(), new LinkedHashMap<>());
        asked.forEach((pod, answer) -> all.add(pod, ParallelRequests.answer(answer), type));
        return all;
    }

    private void add(String pod, HttpGet.Answer answer, Class<T> type) {
        if (!answer.isSuccess()) {
            failures.put(
                    pod,
                    "%s did not answer (%s), so its clients are missing."
                            .formatted(pod, answer.body().strip()));
        } else {
            try {
                answers.put(
                        pod,
                        Tree.strict(Objects.requireNonNullElse(JsonText.parse(answer.body()), Map.of()))
                                .as(type));
            } catch (IOException | UnusableContent e) {
                failures.put(pod, pod + " sent an answer that cannot be read, so its clients are missing.");
            }
        }
    }

    List<String> unanswered() {
        return List.copyOf(failures.keySet());
    }
}
