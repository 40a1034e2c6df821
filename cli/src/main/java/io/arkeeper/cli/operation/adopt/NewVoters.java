package io.arkeeper.cli.operation.adopt;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.adopt.AdoptionState;
import io.arkeeper.core.report.MemberReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Asks the new voters and gives them orders, all at once. */
final class NewVoters {
    private static final Executor THREADS = Thread::startVirtualThread;
    private static final int NEVER = 400;

    private final Ensemble client;

    NewVoters(Ensemble client) {
        this.client = client;
    }

    AdoptionState state() {
        List<String> all = client.pods(); // observers come last, from a StatefulSet of their own
        List<String> pods = all.stream()
                .filter(pod -> statefulSet(pod).equals(statefulSet(all.getFirst())))
                .toList();
        Map<String, MemberReport> reports = new HashMap<>();
        each(pods, pod -> client.get(pod, MemberReport.PATH, Ensemble.SHORT)).forEach((pod, answer) -> {
            if (answer.isSuccess()) {
                MemberReports.read(answer.body())
                        .filter(report -> report.name().equals(pod))
                        .ifPresent(report -> reports.put(pod, report));
            }
        });
        return new AdoptionState(pods, reports);
    }

    /**
     * Returns the pods that have carried it out.
     *
     * @throws CommandFailure where a member says that it never can
     */
    List<String> post(AdoptionState state, List<String> pods, String path, Map<String, Object> order) {
        Map<String, HttpGet.Answer> answers = each(
                pods,
                pod -> client.postControl(
                        pod, state.reports().get(pod).controlPort().orElseThrow(), path, JsonText.of(order)));
        answers.forEach((pod, answer) -> {
            if (answer.status() == NEVER) {
                throw new CommandFailure(
                        ExitCode.BAD_INPUT, pod + ": " + answer.body().strip());
            }
        });
        return pods.stream().filter(pod -> answers.get(pod).isSuccess()).toList();
    }

    private static String statefulSet(String pod) {
        return pod.substring(0, pod.lastIndexOf('-'));
    }

    private static Map<String, HttpGet.Answer> each(List<String> pods, Function<String, HttpGet.Answer> request) {
        Map<String, CompletableFuture<HttpGet.Answer>> sent = new TreeMap<>();
        pods.forEach(pod -> sent.put(pod, CompletableFuture.supplyAsync(() -> request.apply(pod), THREADS)));
        Map<String, HttpGet.Answer> answers = new TreeMap<>();
        try {
            sent.forEach((pod, answer) -> answers.put(pod, answer.join()));
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        return answers;
    }
}
