package io.arkeeper.member.adopt;

import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

/** Connects to old servers in the way that they expect of each other. */
final class OldConnector {
    private static final int CONNECT_MILLIS = 1000; // as between members: the address may be a deleted pod's
    private static final int ANSWER_MILLIS = 5000; // with a first TLS handshake on a busy machine

    private final FollowOrder order;
    private final Optional<OldTls> tls;

    OldConnector(FollowOrder order) {
        this.order = order;
        this.tls = order.credentials().tls().map(OldTls::new);
    }

    void connect(Socket socket, OldServer server, int port) throws IOException {
        socket.connect(
                new InetSocketAddress(order.addresses().getOrDefault(server.host(), server.host()), port),
                CONNECT_MILLIS);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(ANSWER_MILLIS);
    }

    /**
     * Returns the socket to use from now on.
     *
     * @param greeting is sent between the TLS handshake and the login
     */
    Socket authenticate(Socket connected, OldServer server, byte[] greeting) throws IOException {
        Socket socket = tls.isPresent() ? tls.get().handshake(connected, server.host()) : connected;
        socket.getOutputStream().write(greeting);
        if (order.credentials().login().isPresent()) {
            OldLogin.perform(order.credentials().login().get(), socket);
        }
        return socket;
    }
}
