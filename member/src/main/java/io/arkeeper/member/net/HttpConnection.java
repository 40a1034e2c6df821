package io.arkeeper.member.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.io.TlsSetup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;

/**
 * An HTTP/1.1 connection for small requests, one at a time. Unlike the JDK's clients it goes to exactly the given
 * address, can send a PATCH, and is used again only if its owner keeps it.
 */
public final class HttpConnection implements AutoCloseable {

    private static final Http1Config HEADER_LIMITS =
            Http1Config.custom().setMaxLineLength(8 << 10).setMaxHeaderCount(64).build();

    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(HEADER_LIMITS);

    public record Response(int status, String body) {}

    /**
     * @param tls empty for plaintext; otherwise the server's certificate must have the host of the address
     * @param readMillis how long the server may send nothing
     */
    public HttpConnection(InetSocketAddress address, Optional<SSLSocketFactory> tls, int connectMillis, int readMillis)
            throws IOException {
        try {
            socket.connect(address, connectMillis);
            socket.setSoTimeout(readMillis);
            socket.setTcpNoDelay(true);
            http.bind(
                    tls.isEmpty()
                            ? socket
                            : TlsSetup.checkingName(
                                    tls.get().createSocket(socket, address.getHostString(), address.getPort(), true)));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /**
     * Closes the connection unless another request may follow.
     *
     * @param maxBytes of the response's body; the rest is not read
     */
    public Response exchange(ClassicHttpRequest request, int maxBytes) throws IOException {
        boolean isReusable = false;
        try {
            http.sendRequestHeader(request);
            http.sendRequestEntity(request);
            http.flush();
            ClassicHttpResponse response = http.receiveResponseHeader();
            byte[] body = {};
            if (MessageSupport.canResponseHaveBody(request.getMethod(), response)) {
                http.receiveResponseEntity(response);
                body = response.getEntity().getContent().readNBytes(maxBytes);
                isReusable = body.length < maxBytes
                        && DefaultConnectionReuseStrategy.INSTANCE.keepAlive(
                                request, response, HttpCoreContext.create());
            }
            return new Response(response.getCode(), new String(body, UTF_8));
        } catch (HttpException e) {
            throw new IOException(e);
        } finally {
            if (!isReusable) {
                close();
            }
        }
    }

    public boolean isOpen() {
        return !socket.isClosed();
    }

    /** Sends no TLS close message, because that could wait for the server. */
    @Override
    public void close() {
        Closer.closeQuietly(socket);
    }
}
