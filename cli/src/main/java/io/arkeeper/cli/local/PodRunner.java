package io.arkeeper.cli.local;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.local.pod.PodAction;
import io.arkeeper.cli.local.pod.PodLife;
import io.arkeeper.cli.local.pod.PodState;
import io.arkeeper.cli.local.pod.ProbeKind;
import io.arkeeper.cli.local.release.PodTemplate;
import io.arkeeper.cli.local.release.ProbeSpec;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Carries out what {@link PodLife} decides for one pod. One thread owns the pod, and receives all events (requests,
 * exits of processes, answers of probes) through one queue.
 */
final class PodRunner {

    /** Starts the process of a pod. */
    interface Launcher {
        Process launch(String pod, boolean newPod) throws IOException;
    }

    private static final int COULD_NOT_START = 126; // as in shells
    private static final long REQUEST_TIMEOUT_SECONDS = 30; // starting a process on a busy machine is the slowest
    private static final long OUTPUT_TIMEOUT_MILLIS = 1000;

    private final String pod;
    private final PodTemplate template;
    private final Launcher launcher;
    private final Function<String, String> addressOf;
    private final RotatingLog log;
    private final Ticker ticker;
    private final InstantSource clock;
    private final Consumer<PodStatus> listener;
    private final PodLife life;

    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private final Thread thread;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private boolean closed;
    private int generation; // which process an answer belongs to
    private Optional<Process> process = Optional.empty();
    private Optional<ProcessId> processId = Optional.empty(); // read once: an exited process has no start time
    private LastMessage currentOutput = new LastMessage();
    private Optional<String> lastMessage = Optional.empty();
    private PodState publishedState = PodState.STOPPED;
    private Instant since;
    private Optional<PodStatus> published = Optional.empty();

    PodRunner(
            String pod,
            PodTemplate template,
            Launcher launcher,
            Function<String, String> addressOf,
            RotatingLog log,
            Ticker ticker,
            InstantSource clock,
            Consumer<PodStatus> listener) {
        this.pod = pod;
        this.template = template;
        this.launcher = launcher;
        this.addressOf = addressOf;
        this.log = log;
        this.ticker = ticker;
        this.clock = clock;
        this.listener = listener;
        this.life = new PodLife(template);
        this.since = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        this.thread = Thread.ofPlatform().name("pod-" + pod).daemon().unstarted(this::run);
    }

    void open() {
        thread.start();
    }

    CompletableFuture<?> start() {
        return request(() -> perform(life.start(ticker.nanos())));
    }

    CompletableFuture<?> stop() {
        return request(() -> perform(life.stop(ticker.nanos())));
    }

    CompletableFuture<?> publishStatus() {
        return request(() -> {});
    }

    /** Completes after the request was handled and the new status was published. */
    private CompletableFuture<?> request(Runnable request) {
        CompletableFuture<Void> handled = new CompletableFuture<>();
        events.add(() -> {
            request.run();
            publish();
            handled.complete(null);
        });
        return CompletableFuture.anyOf(handled, ended).orTimeout(REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Ends the thread; a process that still runs keeps running. */
    void close() {
        events.add(() -> closed = true);
    }

    private void run() {
        try {
            while (!closed) {
                Runnable event = events.poll(untilDue(), TimeUnit.NANOSECONDS);
                if (event != null) {
                    event.run();
                }
                perform(life.due(ticker.nanos()));
                publish();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            process.ifPresent(Process::destroyForcibly); // no thread would watch it any more
            throw e;
        } finally {
            ended.complete(null);
        }
    }

    private long untilDue() {
        long due = life.dueAt();
        return due == Long.MAX_VALUE ? Long.MAX_VALUE : Math.max(0, due - ticker.nanos());
    }

    private void perform(List<PodAction> actions) {
        for (PodAction action : actions) {
            switch (action) {
                case PodAction.Start(boolean newPod) -> launch(newPod);
                case PodAction.Probe(ProbeKind kind) -> probe(kind);
                // Process.destroy() would also close its output and lose its last messages
                case PodAction.Terminate() -> process.map(Process::toHandle).ifPresent(ProcessHandle::destroy);
                case PodAction.Kill() -> process.ifPresent(Process::destroyForcibly);
            }
        }
    }

    private void launch(boolean newPod) {
        int started = ++generation;
        LastMessage output = new LastMessage();
        currentOutput = output;
        try {
            Process launched = launcher.launch(pod, newPod);
            process = Optional.of(launched);
            processId = Optional.of(ProcessId.of(launched.toHandle()));
            Thread listening = Thread.ofPlatform().name("log-" + pod).daemon().start(() -> listen(launched, output));
            Thread.ofVirtual().start(() -> awaitEnd(launched, listening, started));
        } catch (IOException e) {
            output.add("cannot be started: " + e.getMessage());
            events.add(() -> ended(started, COULD_NOT_START));
        }
    }

    private void listen(Process running, LastMessage output) {
        try (BufferedReader lines = running.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.add(line);
                synchronized (log) {
                    log.line(line);
                }
            }
        } catch (IOException e) {
            output.add("its log cannot be written: " + e.getMessage());
        }
    }

    private void awaitEnd(Process launched, Thread listening, int whichGeneration) {
        try {
            int code = launched.waitFor();
            listening.join(OUTPUT_TIMEOUT_MILLIS);
            events.add(() -> ended(whichGeneration, code));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void ended(int whichGeneration, int code) {
        if (whichGeneration == generation) {
            process = Optional.empty();
            processId = Optional.empty();
            lastMessage = currentOutput.sentence(code);
            perform(life.exited(code, ticker.nanos()));
        }
    }

    private void probe(ProbeKind kind) {
        int asked = generation;
        ProbeSpec spec = spec(kind);
        String address = addressOf.apply(pod);
        Thread.ofVirtual().start(() -> {
            HttpGet.Answer answer = HttpGet.from(address, spec.port(), spec.path(), spec.timeout());
            events.add(() -> {
                if (asked == generation) {
                    perform(life.answered(kind, answer.isSuccess(), firstLine(answer), ticker.nanos()));
                }
            });
        });
    }

    private ProbeSpec spec(ProbeKind kind) {
        return switch (kind) {
            case STARTUP -> template.startup().orElseThrow();
            case LIVENESS -> template.liveness().orElseThrow();
            case READINESS -> template.readiness().orElseThrow();
        };
    }

    private static String firstLine(HttpGet.Answer answer) {
        return answer.body()
                .lines()
                .findFirst()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .orElse("answered with status " + answer.status());
    }

    private void publish() {
        if (life.state() != publishedState) {
            publishedState = life.state();
            since = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        }
        PodStatus status = new PodStatus(
                pod,
                addressOf.apply(pod),
                life.state(),
                life.reason(),
                life.restarts(),
                since,
                processId,
                life.lastExit(),
                lastMessage);
        if (!published.equals(Optional.of(status))) {
            published = Optional.of(status);
            listener.accept(status);
        }
    }
}
