package io.arkeeper.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ServerSocketFactory;

/** An HTTP or SOCKS 5 proxy that connects to one server, whatever name it is asked for. */
public final class TestProxy implements AutoCloseable {

    private final ServerSocket listener;
    private final boolean socks;
    private final InetSocketAddress target;
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private TestProxy(ServerSocketFactory sockets, boolean socks, InetSocketAddress target) {
        try {
            this.listener = sockets.createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.socks = socks;
        this.target = target;
        Thread.ofPlatform().daemon().start(this::accept);
    }

    /** @param sockets with or without TLS */
    public static TestProxy http(ServerSocketFactory sockets, InetSocketAddress target) {
        return new TestProxy(sockets, false, target);
    }

    public static TestProxy socks5(InetSocketAddress target) {
        return new TestProxy(ServerSocketFactory.getDefault(), true, target);
    }

    /** {@code 127.0.0.1:PORT} */
    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** The target of each request, with the credentials if there were any. */
    public List<String> requests() {
        return requests;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket caller = listener.accept();
                Thread.ofPlatform().daemon().start(() -> serve(caller));
            } catch (IOException e) {
                return;
            }
        }
    }

    private void serve(Socket caller) {
        try (caller;
                Socket server = new Socket(target.getAddress(), target.getPort())) {
            if (socks) {
                greetBySocks(caller);
            } else {
                greetByHttp(caller, server);
            }
            Thread.ofPlatform().daemon().start(() -> carry(caller, server));
            server.getInputStream().transferTo(caller.getOutputStream());
        } catch (IOException e) {
            // one of the two is closed
        }
    }

    private static void carry(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // as above
        }
    }

    private void greetByHttp(Socket caller, Socket server) throws IOException {
        List<String> head = new ArrayList<>();
        for (String line = line(caller); !line.isEmpty(); line = line(caller)) {
            head.add(line);
        }
        String credentials = head.stream()
                .filter(line -> line.startsWith("Proxy-Authorization: "))
                .map(line -> line.substring("Proxy-Authorization:".length()))
                .collect(Collectors.joining());
        requests.add(head.getFirst().replaceAll("^CONNECT | HTTP/1.1$", "") + credentials);
        if (head.getFirst().startsWith("CONNECT ")) {
            caller.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
        } else {
            server.getOutputStream().write((String.join("\r\n", head) + "\r\n\r\n").getBytes(ISO_8859_1));
        }
    }

    private static String line(Socket caller) throws IOException {
        StringBuilder line = new StringBuilder();
        InputStream in = caller.getInputStream();
        for (int next = in.read(); next != '\n' && next >= 0; next = in.read()) {
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** RFC 1928, without authentication, for names. */
    private void greetBySocks(Socket caller) throws IOException {
        DataInputStream in = new DataInputStream(caller.getInputStream());
        in.readByte();
        in.readNBytes(in.readByte());
        caller.getOutputStream().write(new byte[] {5, 0});
        in.readNBytes(3);
        if (in.readByte() != 3) {
            throw new IOException("expected a name");
        }
        String name = new String(in.readNBytes(in.readByte()), ISO_8859_1);
        requests.add(name + ":" + in.readUnsignedShort());
        caller.getOutputStream().write(new byte[] {5, 0, 0, 1, 127, 0, 0, 1, 0, 0});
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
