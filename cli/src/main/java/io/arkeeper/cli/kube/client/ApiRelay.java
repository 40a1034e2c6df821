package io.arkeeper.cli.kube.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.io.TlsSetup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * An HTTP proxy on loopback for this process only. It connects to one API server, directly or through the user's proxy.
 *
 * <p>The fabric8 client needs it because the JDK's HTTP client below it supports neither proxies of the types
 * {@code https} and {@code socks5}, nor {@code tls-server-name}: it always connects to the name that it expects in the
 * certificate, and only to the first address of that name. fabric8's other HTTP clients support a part of this, each
 * with several megabytes of libraries.
 */
final class ApiRelay implements AutoCloseable {

    private static final int LONGEST_HEAD = 64 << 10; // bytes; tokens are in it
    private static final String END_OF_HEAD = "\r\n\r\n";
    private static final String AUTHORIZATION = "Proxy-Authorization";

    private final InetSocketAddress server;
    private final Optional<URI> proxy;
    private final SSLSocketFactory tls;
    private final boolean checksNames;
    private final int connectTimeout;
    private final String password;
    private final ServerSocket listener;
    private final AtomicReference<IOException> failure = new AtomicReference<>();

    /**
     * Listens at once.
     *
     * @param proxy the user's proxy; without one the relay connects to the server
     * @param tls for a proxy of the type {@code https}
     * @param checksNames whether the certificate of that proxy must have its name
     */
    ApiRelay(
            InetSocketAddress server,
            Optional<URI> proxy,
            SSLSocketFactory tls,
            boolean checksNames,
            Duration connectTimeout)
            throws IOException {
        this.server = server;
        this.proxy = proxy;
        this.tls = tls;
        this.checksNames = checksNames;
        this.connectTimeout = Math.toIntExact(connectTimeout.toMillis());
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        this.password = "Arkeeper " + HexFormat.of().formatHex(random);
        this.listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().name("api-relay").start(this::accept);
    }

    String address() {
        return "http://%s:%d".formatted(listener.getInetAddress().getHostAddress(), listener.getLocalPort());
    }

    /** The {@code Proxy-Authorization} that each request needs, because other users of this machine can connect. */
    String password() {
        return password;
    }

    /** Why the last connection failed; the JDK's client reports only the status 502. */
    Optional<IOException> failure() {
        return Optional.ofNullable(failure.get());
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket caller = listener.accept();
                Thread.ofPlatform().daemon().name("api-relay-connection").start(() -> serve(caller));
            } catch (IOException e) {
                return; // closed
            }
        }
    }

    private void serve(Socket caller) {
        try (caller) {
            String head = head(caller.getInputStream());
            if (!head.contains("\r\n" + AUTHORIZATION + ": " + password + "\r\n")) {
                answer(caller, "407 Proxy Authentication Required");
                return;
            }
            try (Socket next = connect(caller, head.startsWith("CONNECT "))) {
                if (head.startsWith("CONNECT ")) {
                    answer(caller, "200 Connection established");
                } else {
                    next.getOutputStream().write(forwarded(head).getBytes(ISO_8859_1));
                }
                Thread.ofPlatform().daemon().name("api-relay-requests").start(() -> carry(caller, next));
                next.getInputStream().transferTo(caller.getOutputStream());
            }
        } catch (IOException e) {
            // the client has closed the connection
        }
    }

    /** Closes the server's connection with the client's, so that a program in a pod ends with its session. */
    private static void carry(Socket caller, Socket next) {
        try (next) {
            caller.getInputStream().transferTo(next.getOutputStream());
        } catch (IOException e) {
            // one of the two is closed
        }
    }

    private static void answer(Socket caller, String status) throws IOException {
        caller.getOutputStream().write(("HTTP/1.1 " + status + END_OF_HEAD).getBytes(UTF_8));
    }

    /** A request without a tunnel, for a server without TLS. Each has its own connection, so that all are rewritten. */
    private String forwarded(String head) {
        return head.replace(
                "\r\n" + AUTHORIZATION + ": " + password,
                "\r\nConnection: close"
                        + credentials()
                                .map(own -> "\r\n" + AUTHORIZATION + ": " + own)
                                .orElse(""));
    }

    private Socket connect(Socket caller, boolean tunnel) throws IOException {
        try {
            Socket next = connect(tunnel);
            failure.set(null);
            return next;
        } catch (IOException e) {
            failure.set(e);
            answer(caller, "502 Bad Gateway");
            throw e;
        }
    }

    /** The API server, or the last proxy before it. */
    private Socket connect(boolean tunnel) throws IOException {
        if (proxy.isEmpty()) {
            return HostAddresses.connect(server.getHostString(), server.getPort(), connectTimeout);
        }
        URI next = proxy.get();
        if (next.getScheme().startsWith("socks")) {
            if (next.getUserInfo() != null) { // the JDK reads them nowhere else
                String[] user = next.getUserInfo().split(":", 2);
                System.setProperty("java.net.socks.username", user[0]);
                System.setProperty("java.net.socks.password", user.length > 1 ? user[1] : "");
            }
            Socket socket = new Socket(new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(next.getHost(), port(next))));
            socket.connect(server, connectTimeout);
            return socket;
        }
        Socket socket = HostAddresses.connect(next.getHost(), port(next), connectTimeout);
        if (next.getScheme().equals("https")) {
            socket = encrypted(socket, next);
        }
        if (tunnel) {
            askForATunnel(socket);
        }
        return socket;
    }

    private Socket encrypted(Socket plain, URI next) throws IOException {
        SSLSocket socket = (SSLSocket) tls.createSocket(plain, next.getHost(), port(next), true);
        if (checksNames) {
            TlsSetup.checkingName(socket);
        }
        socket.startHandshake();
        return socket;
    }

    private void askForATunnel(Socket socket) throws IOException {
        String host = server.getHostString();
        String target = (host.contains(":") ? "[" + host + "]" : host) + ":" + server.getPort();
        String request = "CONNECT %s HTTP/1.1\r\nHost: %s".formatted(target, target)
                + credentials().map(own -> "\r\n" + AUTHORIZATION + ": " + own).orElse("")
                + END_OF_HEAD;
        socket.getOutputStream().write(request.getBytes(UTF_8));
        String answer = head(socket.getInputStream()).lines().findFirst().orElse("");
        if (!answer.matches("HTTP/1[.][01] 2.*")) {
            socket.close();
            throw new IOException(
                    "the proxy %s answers '%s'".formatted(proxy.orElseThrow().getHost(), answer));
        }
    }

    private Optional<String> credentials() {
        return proxy.map(URI::getUserInfo)
                .map(user -> "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8)));
    }

    private static int port(URI proxy) {
        if (proxy.getPort() > 0) {
            return proxy.getPort();
        }
        return switch (proxy.getScheme()) {
            case "http" -> 80;
            case "https" -> 443;
            default -> 1080;
        };
    }

    private static String head(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        int matched = 0;
        while (matched < END_OF_HEAD.length()) {
            int next = in.read();
            if (next < 0 || head.size() > LONGEST_HEAD) {
                throw new IOException("the proxy closed the connection before it answered");
            }
            head.write(next);
            matched = next == END_OF_HEAD.charAt(matched) ? matched + 1 : next == '\r' ? 1 : 0;
        }
        return head.toString(ISO_8859_1);
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
