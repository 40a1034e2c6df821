package io.arkeeper.systemtest.bench;

import static java.net.HttpURLConnection.HTTP_ACCEPTED;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.Ports;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A ZooKeeper process on an address of its own, timed from its start to its first {@code Mode:}. */
record Server(Process process, String address, long startedNanos) implements AutoCloseable {

    private static final int CLIENT_PORT = 2181;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    static Server start(ProcessBuilder command, String address, Path log) throws IOException {
        command.redirectErrorStream(true).redirectOutput(log.toFile());
        long startedNanos = System.nanoTime();
        return new Server(command.start(), address, startedNanos);
    }

    /** Milliseconds from the process' start until it reports that it serves. */
    double millisUntilServing() throws IOException {
        return millisUntilServing(TIMEOUT);
    }

    double millisUntilServing(Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (System.nanoTime() < deadline) {
            if (srvr().contains("Mode:")) {
                return (System.nanoTime() - startedNanos) / 1e6;
            }
            if (!process.isAlive()) {
                throw new IOException("the server ended with " + process.exitValue());
            }
            pause();
        }
        throw new IOException("the server does not serve");
    }

    /** Waits between two requests, because each uses processor time of the measured servers. */
    static void pause() {
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    /** The response to {@code srvr}; empty if it does not listen. */
    String srvr() {
        return ask(address, "srvr", 200, 500);
    }

    /** The response to a four-letter word; empty if none comes in time. */
    static String ask(String address, String word, int connectMillis, int responseMillis) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, CLIENT_PORT), connectMillis);
            socket.setSoTimeout(responseMillis);
            socket.getOutputStream().write(word.getBytes(UTF_8));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            return ""; // not listening yet
        }
    }

    /** Whether this member has accepted the request for a snapshot of its backup; only a leader does. */
    boolean requestSnapshot() throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://%s:%d/backup".formatted(address, Ports.DEFAULT.control())))
                .POST(BodyPublishers.ofString("snapshot"))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, BodyHandlers.discarding()).statusCode() == HTTP_ACCEPTED;
        }
    }

    /** Its processor time in seconds. */
    double processorSeconds() {
        return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    /** The size of the live objects in its heap. This stops it for a full collection. */
    long liveHeapBytes() throws IOException {
        String total = Tool.ofJdk("jcmd")
                .arguments(Long.toString(process.pid()), "GC.class_histogram")
                .run()
                .output()
                .lines()
                .filter(line -> line.startsWith("Total"))
                .findFirst()
                .orElseThrow(() -> new IOException("no histogram of the heap"));
        return Long.parseLong(total.split(" +")[2]);
    }

    /** SIGSTOP: the process hangs, and its connections stay open. */
    void freeze() throws IOException, InterruptedException {
        signal("STOP");
    }

    void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String name) throws IOException, InterruptedException {
        if (new ProcessBuilder("sh", "-c", "kill -%s %d".formatted(name, process.pid()))
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("the server at %s did not get SIG%s".formatted(address, name));
        }
    }

    /** The peak resident memory in MiB since the process started, or since {@link #forgetPeak}. */
    double peakMebibytes() throws IOException {
        return mebibytes("VmHWM:");
    }

    double residentMebibytes() throws IOException {
        return mebibytes("VmRSS:");
    }

    void forgetPeak() throws IOException {
        Files.writeString(proc("clear_refs"), "5");
    }

    private Path proc(String file) {
        return Path.of("/proc", Long.toString(process.pid()), file);
    }

    private double mebibytes(String what) throws IOException {
        return Files.readAllLines(proc("status")).stream()
                .filter(line -> line.startsWith(what))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1024)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() throws IOException {
        process.destroy();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
