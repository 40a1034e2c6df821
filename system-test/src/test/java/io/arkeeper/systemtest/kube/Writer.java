package io.arkeeper.systemtest.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A client in its own pod that writes one znode after another, and can then check whether any was lost. */
public final class Writer implements AutoCloseable {

    private final Namespace namespace;
    private final String prefix;
    private final Process client;
    private final PrintWriter requests;
    private final BufferedReader answers;

    private Writer(Namespace namespace, Process client) {
        this.namespace = namespace;
        this.prefix = "/written-steadily-" + client.pid();
        this.client = client;
        this.requests = new PrintWriter(client.getOutputStream(), true, UTF_8);
        this.answers = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
    }

    /**
     * The results of the writes.
     *
     * @param missing acknowledged znodes that do not exist
     */
    private record Outcome(int acknowledged, long longestGapMillis, List<?> missing) {}

    /** Starts to write through the release's client Service, from a pod on {@code node} unless that is empty. */
    public static Writer start(Namespace namespace, String release, String node) {
        namespace.cluster().apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: writer, namespace: %s, labels: {app: writer}}
                spec:
                  nodeName: %s
                  terminationGracePeriodSeconds: 0
                  tolerations: [{operator: Exists}]
                  containers: [{name: writer, image: "%s", command: [sleep, "3600"]}]
                """.formatted(namespace.name(), node, namespace.image(release)));
        namespace.kubectl("wait", "--for=condition=Ready", "pod/writer", "--timeout=5m");
        return again(namespace, release);
    }

    /** Starts another writer in the existing pod. */
    public static Writer again(Namespace namespace, String release) {
        try {
            Writer writer = new Writer(namespace, client(namespace, "writer", release + "-zookeeper:2181"));
            writer.ask("create " + writer.prefix + " x");
            writer.ask("write-start " + writer.prefix);
            return writer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Process client(Namespace namespace, String pod, String servers) throws IOException {
        return new ProcessBuilder(
                        "kubectl",
                        "-n",
                        namespace.name(),
                        "exec",
                        "-i",
                        pod,
                        "--",
                        "/opt/java/bin/java",
                        "@/opt/arkeeper/client.args",
                        "-Xlog:disable",
                        "-Xlog:all=warning:stderr", // not between the answers
                        "io.arkeeper.member.client.LineClient",
                        servers)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Waits until more writes are acknowledged than the one that may be under way now. */
    public void awaitProgress(Duration deadline) {
        int before = acknowledged();
        await("further writes").atMost(deadline).until(this::acknowledged, now -> now > before + 10);
    }

    private int acknowledged() {
        return (Integer) ask("write-progress").get("acknowledged");
    }

    /** Stops writing, and looks for every acknowledged znode. */
    private Outcome stop(Writer reader) {
        Map<String, Object> written = ask("write-stop");
        int acknowledged = (Integer) written.get("acknowledged");
        Map<String, Object> checked = reader.ask("check " + prefix + " " + acknowledged);
        return new Outcome(
                acknowledged, ((Number) written.get("longestGapMs")).longValue(), (List<?>) checked.get("missing"));
    }

    /** Stops writing, prints the results, and fails if a write was lost. */
    public void assertNothingLost(String what) {
        assertNothingLost(what, stop(this));
    }

    /** The same for a client that can no longer connect: another one checks from a member's pod over loopback. */
    public void assertNothingLost(String what, String member) {
        try (Writer reader = new Writer(namespace, client(namespace, member, "localhost:2181"))) {
            assertNothingLost(what, stop(reader));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertNothingLost(String what, Outcome outcome) {
        System.out.printf(
                "%s: %d writes were acknowledged, the longest gap between two was %d ms%n",
                what, outcome.acknowledged(), outcome.longestGapMillis());
        assertThat(outcome.acknowledged()).isGreaterThan(10);
        assertThat(outcome.missing()).isEmpty();
    }

    private Map<String, Object> ask(String request) {
        requests.println(request);
        try {
            String answer = answers.readLine();
            if (answer == null) {
                throw new AssertionError("the writer ended with " + client.waitFor());
            }
            Map<String, Object> reply = JSON.std.mapFrom(answer);
            if (!Boolean.TRUE.equals(reply.get("ok"))) {
                throw new AssertionError(request + ": " + answer);
            }
            return reply;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() {
        client.destroy();
    }
}
