package io.arkeeper.cli.ensemble;

import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * ZooKeeper's own client in a separate process with a line protocol, because this program does not include ZooKeeper.
 *
 * <p>It takes half a second until it is connected, and the first request waits for that.
 */
public final class ClientProcess implements AutoCloseable {

    public static final Duration SESSION = Duration.ofSeconds(10);

    private static final String MAIN = "io.arkeeper.member.client.LineClient";

    private static final String START_WRITING = "write-start";
    private static final String END = ""; // an answer is never empty

    private final Writer requests;
    private final Supplier<String> end;
    private final Runnable close;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

    /**
     * A client that was started elsewhere.
     *
     * @param requests its input
     * @param replies its output
     * @param end says how it ended, with a leading comma; empty while it runs. It throws a failure that the user can fix.
     * @param close ends the process after it was sent {@code quit}
     */
    public ClientProcess(OutputStream requests, InputStream replies, Supplier<String> end, Runnable close) {
        this.requests = new OutputStreamWriter(requests, StandardCharsets.UTF_8);
        this.end = end;
        this.close = close;
        Thread.ofPlatform().name("line-client").daemon().start(() -> listen(replies));
    }

    /**
     * The client's main class and its arguments.
     *
     * @param connect addresses and ports, separated by commas
     */
    public static List<String> arguments(String connect, Duration sessionTimeout, boolean tls) {
        String session = Long.toString(sessionTimeout.toMillis());
        return tls ? List.of(MAIN, connect, session, "tls") : List.of(MAIN, connect, session);
    }

    /**
     * Sends a request and waits for its answer.
     *
     * @throws IllegalStateException if there is none in time, or the client has ended
     */
    public Tree ask(String request, Duration timeout) {
        send(request);
        String operation = request.split(" ", 2)[0];
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (true) {
                String line = answers.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (line == null) {
                    throw new IllegalStateException("the client did not answer '%s' within %d s%s"
                            .formatted(request, timeout.toSeconds(), end.get()));
                }
                if (line.equals(END)) {
                    answers.add(END); // for the next request
                    throw new IllegalStateException(
                            "the client ended before it answered '%s'%s".formatted(request, end.get()));
                }
                Tree answer = Tree.of("answer to '" + request + "'", JsonText.parse(line));
                if (answer.text("op").orElse("").equals(operation)) {
                    return answer;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Has the client create keys below {@code prefix} one after another, until it is asked to {@code write-stop}. */
    public void startWriting(String prefix) {
        send(START_WRITING + " " + prefix);
    }

    private void send(String request) {
        try {
            requests.write(request + "\n");
            requests.flush();
        } catch (IOException e) {
            throw new IllegalStateException("the client has ended" + end.get(), e);
        }
    }

    private void listen(InputStream replies) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(replies, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("{")) {
                    answers.add(line);
                }
            }
        } catch (IOException e) {
            // the connection broke, which also ends the client
        } finally {
            answers.add(END);
        }
    }

    /** Ends the process; its session ends with it. */
    @Override
    public void close() {
        try {
            requests.write("quit\n");
            requests.close();
        } catch (IOException e) {
            // it has exited, or has closed its input
        }
        close.run();
    }
}
