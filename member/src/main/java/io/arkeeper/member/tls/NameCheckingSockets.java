package io.arkeeper.member.tls;

import io.arkeeper.core.io.TlsSetup;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;

/**
 * Client sockets that accept only a server whose certificate has the name that was called. ZooKeeper leaves that to its
 * own trust manager, which is not used here. Sockets for accepted connections have no name to compare.
 */
final class NameCheckingSockets extends SSLSocketFactory {

    private final Supplier<SSLSocketFactory> newest;

    NameCheckingSockets(Supplier<SSLSocketFactory> newest) {
        this.newest = newest;
    }

    @Override
    public Socket createSocket() throws IOException {
        return TlsSetup.checkingName(newest.get().createSocket());
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return TlsSetup.checkingName(newest.get().createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
        return TlsSetup.checkingName(newest.get().createSocket(host, port, from, fromPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return TlsSetup.checkingName(newest.get().createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
        return TlsSetup.checkingName(newest.get().createSocket(host, port, from, fromPort));
    }

    /** A caller that names the host compares; without a name it is a connection that was accepted. */
    @Override
    public Socket createSocket(Socket socket, String host, int port, boolean autoClose) throws IOException {
        Socket layered = newest.get().createSocket(socket, host, port, autoClose);
        return host == null ? layered : TlsSetup.checkingName(layered);
    }

    @Override
    public Socket createSocket(Socket socket, InputStream consumed, boolean autoClose) throws IOException {
        return newest.get().createSocket(socket, consumed, autoClose);
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return newest.get().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return newest.get().getSupportedCipherSuites();
    }
}
