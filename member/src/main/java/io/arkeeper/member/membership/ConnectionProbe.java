package io.arkeeper.member.membership;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;

/** Tells whether an address answers a connection at all. A refusal is an answer. */
public final class ConnectionProbe {
    private static final int TIMEOUT_MILLIS = 1_200; // TCP repeats a lost first packet after a second
    private static final byte[] REQUEST = "HEAD /livez HTTP/1.0\r\n\r\n".getBytes(US_ASCII);

    private ConnectionProbe() {}

    /** Sends nothing. */
    public static boolean isSilent(InetAddress address, int port) {
        return isSilent(new InetSocketAddress(address, port), false);
    }

    /** Sends a request, because a member counts connections without one. The response does not matter. */
    public static boolean isSilentAtHttp(InetAddress address, int port) {
        return isSilent(new InetSocketAddress(address, port), true);
    }

    private static boolean isSilent(InetSocketAddress address, boolean sendsRequest) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setSoTimeout(TIMEOUT_MILLIS); // opens the socket: a lack of file descriptors fails here
            try {
                socket.connect(address, TIMEOUT_MILLIS);
            } catch (ConnectException | BindException e) {
                return false; // refused, or this pod has no free port
            } catch (IOException e) {
                return true; // a timeout, or no route
            }
            if (sendsRequest) {
                socket.getOutputStream().write(REQUEST);
                socket.getInputStream().readNBytes(1024);
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }
}
