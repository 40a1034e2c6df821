package io.arkeeper.systemtest.applications;

import io.arkeeper.core.application.Application;
import io.arkeeper.testing.SessionSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;

/**
 * A client with its way to log in.
 *
 * @param home a path where it may write
 * @param reads the paths of others that it may read
 */
public record Client(String name, String home, List<String> reads, SocketFactory sockets, int port, Login login) {

    public static final String PASSWORD = "the same for all 1";

    private static final AtomicInteger CONNECTIONS = new AtomicInteger();

    /** What a new connection sends first. */
    public interface Login {
        void to(SessionSocket session) throws IOException;
    }

    public static Client bySasl(String name, String home, String... reads) {
        return plain(name, home, List.of(reads), session -> session.sasl(name, PASSWORD, name));
    }

    public static Client byDigest(String name, String home) {
        return plain(name, home, List.of(), session -> session.digest(name, PASSWORD));
    }

    public static Client byCertificate(String name, String home, SocketFactory tls) {
        return new Client(name, home, List.of(), tls, 2281, _ -> {});
    }

    /** It belongs to no application, and gives the names of these with a wrong password. */
    public static Client guessing(String home, String... names) {
        return plain("stranger", home, List.of(), session -> {
            for (String name : names) {
                session.digest(name, "a wrong password");
            }
        });
    }

    /** It logs in with its own password, and asks SASL for the identity of another. */
    public Client actingAs(String other) {
        return plain(name, home, reads, session -> session.sasl(name, PASSWORD, other));
    }

    private static Client plain(String name, String home, List<String> reads, Login login) {
        return new Client(name, home, reads, SocketFactory.getDefault(), 2181, login);
    }

    public boolean mayRead(String znode) {
        return Application.covers(home, znode) || reads.stream().anyMatch(path -> Application.covers(path, znode));
    }

    /** Each connection has a loopback address of its own, because members limit and block addresses. */
    public SessionSocket connect(String member) throws IOException {
        int number = CONNECTIONS.getAndIncrement();
        InetAddress from = InetAddress.ofLiteral("127.77.%d.%d".formatted(number / 250 % 250, number % 250 + 1));
        Socket socket = sockets.createSocket(member, port, from, 0);
        try {
            SessionSocket session = new SessionSocket(socket, 40_000);
            login.to(session);
            return session;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
