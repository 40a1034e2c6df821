package io.arkeeper.member.backup.store;

import io.arkeeper.core.io.TlsSetup;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;

/** An HTTP/1.1 connection for one request at a time. The calling thread does all the work, and can be interrupted. */
final class S3Connection implements AutoCloseable {

    private static final int MILLIS_TO_CONNECT = 5000;
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(15); // firewalls forget connections silently
    private static final int STEP_BYTES = 32 << 10;

    private final SocketChannel channel = SocketChannel.open();
    private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(Http1Config.DEFAULT);
    private final byte[] step = new byte[STEP_BYTES];
    private final BatchingSocket streams;
    private final OutputStream bodies;
    private long usedAt = System.nanoTime();

    /**
     * @param endpoint for messages; the host of the URI may have the bucket before it
     * @param tls empty for plain HTTP
     */
    S3Connection(URI endpoint, URI uri, Optional<SSLContext> tls) throws IOException {
        int port = uri.getPort() >= 0 ? uri.getPort() : tls.map(_ -> 443).orElse(80);
        boolean connected = false;
        try {
            Socket plain = channel.socket();
            plain.connect(new InetSocketAddress(uri.getHost(), port), MILLIS_TO_CONNECT);
            plain.setTcpNoDelay(true);
            streams = new BatchingSocket(plain);
            connected = true;
            if (tls.isPresent()) {
                SSLSocket secured = secured(uri.getHost(), port, tls.get());
                http.bind(secured, plain);
                bodies = secured.getOutputStream();
            } else {
                http.bind(streams);
                bodies = streams.getOutputStream();
            }
        } catch (IOException e) {
            close();
            throw connected ? ConnectionFailure.inHandshake(endpoint, e) : ConnectionFailure.toConnect(endpoint, e);
        }
    }

    private SSLSocket secured(String host, int port, SSLContext tls) throws IOException {
        SSLSocket socket = TlsSetup.checkingName(tls.getSocketFactory().createSocket(streams, host, port, true));
        socket.setSoTimeout(MILLIS_TO_CONNECT);
        socket.startHandshake();
        return socket;
    }

    /**
     * Closes the connection unless another request may follow.
     *
     * @param timeout for the request with its whole response; a socket's own timeout does not end a write
     * @param silence how long the server may send nothing
     * @throws SocketTimeoutException after either time
     */
    S3Response exchange(S3Request request, Duration timeout, Duration silence) throws IOException {
        CompletableFuture<Boolean> late =
                new CompletableFuture<Boolean>().completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
        CompletableFuture<Void> _ = late.thenAccept(isLate -> {
            if (isLate) {
                close();
            }
        });
        try {
            channel.socket().setSoTimeout(Math.toIntExact(silence.toMillis()));
            return exchange(message(request), request.body());
        } catch (IOException | HttpException e) {
            close();
            throw late.getNow(false) || e instanceof SocketTimeoutException
                    ? new SocketTimeoutException()
                    : new IOException(e);
        } finally {
            late.complete(false);
            usedAt = System.nanoTime();
        }
    }

    private S3Response exchange(ClassicHttpRequest request, Optional<ByteBuffer> content)
            throws IOException, HttpException {
        boolean whole = send(request, content);
        ClassicHttpResponse response = finalResponse();
        if (!whole && response.getCode() < HttpStatus.SC_REDIRECTION) {
            throw new IOException("the server accepted a part of the request");
        }
        byte[] body = {};
        if (MessageSupport.canResponseHaveBody(request.getMethod(), response)) {
            http.receiveResponseEntity(response);
            body = response.getEntity().getContent().readAllBytes();
        }
        if (!whole || !DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, response, HttpCoreContext.create())) {
            close();
        }
        return new S3Response(response.getCode(), body);
    }

    /** Whether all was sent. A server that refuses a large request closes the connection, but its reason can be read. */
    private boolean send(ClassicHttpRequest request, Optional<ByteBuffer> body) throws HttpException {
        try {
            http.sendRequestHeader(request);
            streams.inBatches(() -> {
                http.flush();
                if (body.isPresent()) {
                    write(body.get().slice()); // sendRequestEntity would close the connection if that fails
                }
            });
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private ClassicHttpResponse finalResponse() throws IOException, HttpException {
        ClassicHttpResponse response;
        do {
            response = http.receiveResponseHeader();
        } while (response.getCode() < HttpStatus.SC_OK);
        return response;
    }

    private ClassicHttpRequest message(S3Request request) {
        ClassicHttpRequest message = new BasicClassicHttpRequest(request.method(), request.uri());
        request.headers().forEach(message::addHeader);
        message.addHeader(HttpHeaders.USER_AGENT, "arkeeper");
        request.body().ifPresent(body -> message.addHeader(HttpHeaders.CONTENT_LENGTH, body.remaining()));
        return message;
    }

    private void write(ByteBuffer body) throws IOException {
        while (body.hasRemaining()) {
            int size = Math.min(step.length, body.remaining());
            body.get(step, 0, size);
            bodies.write(step, 0, size);
        }
    }

    boolean isReusable() {
        return channel.isOpen() && System.nanoTime() - usedAt < LONGEST_IDLE.toNanos();
    }

    /** Sends no TLS close message, because that could wait for the server. */
    @Override
    public void close() {
        Closer.closeQuietly(channel);
    }
}
