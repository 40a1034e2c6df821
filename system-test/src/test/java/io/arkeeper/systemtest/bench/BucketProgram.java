package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** The server of {@link DiscardingBucket}. It writes the Secret into the given directory, and prints its port. */
public final class BucketProgram {
    static final String BUCKET = "/backups/";
    private static final String LENGTH = "Content-Length: ";

    private final Set<String> names = new ConcurrentSkipListSet<>();
    private final SSLContext tls;

    private BucketProgram(SSLContext tls) {
        this.tls = tls;
    }

    public static void main(String[] arguments) throws IOException {
        var _ = ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(0));
        TestAuthority authority = new TestAuthority("Bench");
        new MountedSecret(Path.of(arguments[0]))
                .put(Map.of(
                        "AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key", "ca.crt", authority.certificate()));
        BucketProgram bucket = new BucketProgram(authority.context(authority.issue("localhost")));
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            System.out.println(server.socket().getLocalPort());
            while (true) {
                SocketChannel client = server.accept();
                Thread.ofPlatform().start(() -> bucket.serve(client));
            }
        }
    }

    private void serve(SocketChannel client) {
        try (client) {
            SkippingTls connection = new SkippingTls(client, tls);
            while (true) {
                answer(connection);
            }
        } catch (EOFException | SocketException e) {
            // the client has closed the connection
        } catch (IOException | ReflectiveOperationException e) {
            e.printStackTrace();
            System.exit(1); // the client would repeat its request on a new connection, which would hide the fault
        }
    }

    private void answer(SkippingTls connection) throws IOException, ReflectiveOperationException {
        String[] request = connection.readLine().split(" ", -1);
        connection.skip(contentLength(connection));
        URI uri = URI.create(request[1]);
        String body = "";
        if (request[0].equals("PUT")) {
            names.add(uri.getPath().substring(BUCKET.length()));
        } else {
            body = list(uri.getQuery().replaceFirst(".*prefix=", ""));
        }
        connection.write(("HTTP/1.1 200 OK\r\n" + LENGTH + body.length() + "\r\n\r\n" + body).getBytes(US_ASCII));
    }

    /** Reads all headers. */
    private static long contentLength(SkippingTls connection) throws IOException {
        long length = 0;
        for (String header = connection.readLine(); !header.isEmpty(); header = connection.readLine()) {
            if (header.startsWith(LENGTH)) {
                length = Long.parseLong(header.substring(LENGTH.length()));
            }
        }
        return length;
    }

    private String list(String prefix) {
        return names.stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> "<Key>" + prefix + name.substring(prefix.length()).split("/")[0] + "</Key>")
                .distinct()
                .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"));
    }
}
