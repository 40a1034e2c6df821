package io.arkeeper.systemtest.hostile;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A TLS client that members may reject. */
public record TlsCaller(SSLContext context) {

    private static final int TIMEOUT_MILLIS = 10_000;

    /** Connects, and reads until the member closes the connection or sends nothing for a while. */
    public void call(String address, Target target) {
        try (SSLSocket socket = handshake(address, target, "TLSv1.3")) {
            socket.setSoTimeout(TIMEOUT_MILLIS / 10);
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            return; // the member rejected it
        }
    }

    /** Asks for a second handshake on one connection. */
    public void renegotiate(String address, Target target) {
        try (SSLSocket socket = handshake(address, target, "TLSv1.2")) {
            socket.startHandshake();
            socket.getOutputStream().write(0);
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            return; // the member rejected it
        }
    }

    /** A connection after the handshake. */
    public SSLSocket handshake(String address, Target target, String protocol) throws IOException {
        Socket plain = new Socket();
        try {
            plain.connect(new InetSocketAddress(address, target.port()), TIMEOUT_MILLIS);
        } catch (IOException e) {
            plain.close();
            throw e;
        }
        return over(plain, address, target, protocol);
    }

    /** The same over an existing connection, which is closed if the handshake fails. */
    SSLSocket over(Socket plain, String address, Target target, String protocol) throws IOException {
        try {
            plain.setTcpNoDelay(true); // otherwise what follows the handshake waits 40 ms
            plain.setSoTimeout(TIMEOUT_MILLIS);
            SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, address, target.port(), true);
            socket.setEnabledProtocols(new String[] {protocol});
            socket.startHandshake();
            return socket;
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }
}
