package io.arkeeper.cli.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.client.Fabric8Cluster;
import io.arkeeper.cli.kube.client.Kubeconfig;
import io.arkeeper.cli.kube.client.KubeconfigFiles;
import io.arkeeper.cli.text.JsonText;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * An API server on loopback for the real client and for Helm: HTTP, WebSockets into pods, and faults. The JDK's server
 * has no WebSockets.
 */
public final class StandInServer implements AutoCloseable {

    /** What happens to a request. */
    public enum Fault {
        /** 429 with {@code Retry-After}; nothing is changed. */
        THROTTLED,
        /** 503, as from a load balancer; nothing is changed. */
        UNAVAILABLE,
        /** It is carried out, and the answer is 500, as when etcd is slow. */
        TIMED_OUT,
        /** It is carried out, and the connection breaks. */
        LOST
    }

    /** @param headers by their names in lower case */
    public record Request(String method, String target, Map<String, String> headers, String body) {

        public String path() {
            return target.replaceFirst("\\?.*", "");
        }

        List<String> query(String name) {
            return Stream.of(target.replaceFirst("[^?]*\\??", "").split("&"))
                    .filter(pair -> pair.startsWith(name + "="))
                    .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), UTF_8))
                    .toList();
        }

        public boolean isOfHelm() {
            return !headers.getOrDefault("user-agent", "").matches("(fabric8|Java-http).*");
        }
    }

    record Reply(int code, String body) {

        static Reply of(int code, Map<String, ?> object) {
            return new Reply(code, JsonText.of(object));
        }

        static Reply failure(int code, String reason, String message) {
            return of(
                    code,
                    Map.of(
                            "apiVersion",
                            "v1",
                            "kind",
                            "Status",
                            "status",
                            "Failure",
                            "reason",
                            reason,
                            "message",
                            message,
                            "code",
                            code));
        }
    }

    private static final int LARGEST_UNCOMPRESSED = 128 << 10; // as in Kubernetes
    private static final int LONGEST_MESSAGE = 32 << 10; // the buffer of Go's io.Copy

    private final StandInCluster cluster;
    private final Function<Request, Optional<Fault>> faults;
    private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final AtomicLong sentBytes = new AtomicLong();
    private volatile boolean allowsExec = true;
    private volatile BiFunction<String, Request, HttpGet.Answer> members;

    public StandInServer(StandInCluster cluster, Function<Request, Optional<Fault>> faults) throws IOException {
        this.cluster = cluster;
        this.faults = faults;
        this.members = (pod, request) -> cluster.members().answer(pod, request);
        Thread.ofPlatform().daemon().start(this::accept);
    }

    /** Replaces what members answer, by pod and request. The status 0 breaks the tunnel. */
    public void answerInPods(BiFunction<String, Request, HttpGet.Answer> others) {
        members = others;
    }

    /** Refuses to start programs in pods, as for a user without {@code pods/exec}. */
    public void forbidExec() {
        allowsExec = false;
    }

    /** Writes a kubeconfig for the namespace {@code prod}. */
    public Path kubeconfig(Path directory) throws IOException {
        return Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: dc, cluster: {server: "http://127.0.0.1:%d"}}]
                contexts: [{name: admin, context: {cluster: dc, namespace: prod}}]
                current-context: admin
                """.formatted(listener.getLocalPort()));
    }

    /** The real client, without its pauses between attempts. */
    public static Cluster client(Kubeconfig kubeconfig) {
        return new Fabric8Cluster(kubeconfig, Map.of(), new Wait.Time(Wait.Time.REAL.elapsed(), _ -> {}));
    }

    public Cluster connect(Path directory) throws IOException {
        return client(
                new KubeconfigFiles(Map.of(), directory).read(Optional.of(kubeconfig(directory)), Optional.empty()));
    }

    /** The size of all answers before compression. */
    public long sentBytes() {
        return sentBytes.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                Thread.ofPlatform().daemon().start(() -> serve(socket));
            }
        } catch (IOException e) {
            // The server is closed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            boolean isOpen = true;
            while (isOpen) {
                isOpen = answer(read(in), in, socket.getOutputStream());
            }
        } catch (IOException e) {
            // The client has closed the connection.
        }
    }

    /** @return whether the connection stays open */
    private boolean answer(Request request, InputStream in, OutputStream out) throws IOException {
        Fault fault = faults.apply(request).orElse(null);
        boolean isWebSocket = request.headers().containsKey("sec-websocket-key");
        if (!allowsExec && request.path().endsWith("/exec")) {
            out.write(bytes(Reply.failure(403, "Forbidden", "cannot get resource pods/exec"), request, ""));
            return false;
        }
        if (fault == null && isWebSocket) {
            connect(request, new PodChannels(request.headers(), in, out));
            return false;
        }
        boolean isCarriedOut = !isWebSocket && fault != Fault.THROTTLED && fault != Fault.UNAVAILABLE;
        Optional<Reply> real = isCarriedOut ? Optional.of(cluster.answer(request)) : Optional.empty();
        if (fault == Fault.LOST) {
            return false;
        }
        Reply reply = switch (fault) {
            case null -> real.orElseThrow();
            case THROTTLED -> Reply.failure(429, "TooManyRequests", "Too many requests, please try again later.");
            case UNAVAILABLE -> Reply.failure(503, "ServiceUnavailable", "no healthy upstream");
            default -> Reply.failure(500, "InternalError", "etcdserver: request timed out");
        };
        out.write(bytes(reply, request, fault == Fault.THROTTLED ? "Retry-After: 0\r\n" : ""));
        return true;
    }

    private void connect(Request request, PodChannels channels) throws IOException {
        if (!request.query("watch").isEmpty()) {
            return; // the client waits like this for a pod that does not exist
        }
        String pod = request.path().split("/", -1)[6];
        if (request.path().endsWith("/exec")) {
            channels.exit(cluster.members().run(pod, request.query("command"), channels));
            return;
        }
        channels.beginForwarding();
        while (true) {
            Request asked = read(channels);
            HttpGet.Answer answer = members.apply(pod, asked);
            if (answer.status() == 0) {
                return;
            }
            byte[] reply = bytes(new Reply(answer.status(), answer.body()), asked, "");
            for (int sent = 0; sent < reply.length; sent += LONGEST_MESSAGE) {
                channels.send(0, Arrays.copyOfRange(reply, sent, Math.min(reply.length, sent + LONGEST_MESSAGE)));
            }
        }
    }

    private byte[] bytes(Reply reply, Request request, String headers) throws IOException {
        byte[] body = reply.body().getBytes(UTF_8);
        sentBytes.addAndGet(body.length);
        boolean compresses = body.length > LARGEST_UNCOMPRESSED
                && request.headers().getOrDefault("accept-encoding", "").contains("gzip");
        if (compresses) {
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            try (OutputStream gzip = new GZIPOutputStream(packed) {
                {
                    def.setLevel(Deflater.BEST_SPEED);
                }
            }) {
                gzip.write(body);
            }
            body = packed.toByteArray();
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write("HTTP/1.1 %d -\r\nContent-Type: application/json\r\nContent-Length: %d\r\n%s%s\r\n"
                .formatted(reply.code(), body.length, compresses ? "Content-Encoding: gzip\r\n" : "", headers)
                .getBytes(UTF_8));
        all.write(body);
        return all.toByteArray();
    }

    private static Request read(InputStream in) throws IOException {
        String[] first = line(in).split(" ", -1);
        Map<String, String> headers = new HashMap<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            String[] parts = line.split(": ?", 2);
            headers.put(parts[0].toLowerCase(Locale.ROOT), parts[1]);
        }
        byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
        if (headers.getOrDefault("content-type", "").contains("protobuf")) {
            return new Request(
                    first[0], first[1], headers, first[0].matches("POST|PUT") ? ProtobufSecret.asJson(body) : "");
        }
        return new Request(first[0], first[1], headers, new String(body, UTF_8));
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
