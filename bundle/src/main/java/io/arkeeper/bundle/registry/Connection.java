package io.arkeeper.bundle.registry;

import io.arkeeper.core.io.TlsSetup;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;
import org.apache.hc.core5.util.Timeout;

/**
 * An HTTP/1.1 connection that handles one request at a time. HttpCore writes the request's head and reads the response.
 * The request's body goes straight to the socket, so that without TLS the kernel sends the file.
 */
final class Connection implements AutoCloseable {

    private static final int STEP = 1 << 17; // bytes between two checks for an early response
    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(1 << 16)
            .setMaxHeaderCount(200)
            .build();

    private final SocketChannel channel;
    private final Received in;
    private final WritableByteChannel out;
    private final DefaultBHttpClientConnection http;
    private boolean persistent = true;

    private Connection(SocketChannel channel, Socket socket, WritableByteChannel out) throws IOException {
        this.channel = channel;
        this.in = new Received(socket.getInputStream());
        this.out = out;
        this.http = new Http(socket, in);
    }

    /** @param timeout for each address of the host */
    static Connection open(Endpoint endpoint, Duration timeout, TrustedCertificates authorities) throws IOException {
        SocketChannel channel = connected(endpoint, timeout);
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            if (endpoint.plain()) {
                return new Connection(channel, channel.socket(), channel);
            }
            SSLSocket secured = secured(channel.socket(), endpoint, authorities);
            return new Connection(channel, secured, Channels.newChannel(secured.getOutputStream()));
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static SocketChannel connected(Endpoint endpoint, Duration timeout) throws IOException {
        IOException last = new SocketException("it has no address");
        for (InetAddress address : InetAddress.getAllByName(endpoint.host())) {
            SocketChannel channel = SocketChannel.open();
            try {
                channel.socket()
                        .connect(new InetSocketAddress(address, endpoint.port()), Math.toIntExact(timeout.toMillis()));
                return channel;
            } catch (IOException e) {
                channel.close();
                last = e;
            }
        }
        throw last;
    }

    private static SSLSocket secured(Socket plain, Endpoint endpoint, TrustedCertificates authorities)
            throws IOException {
        SSLSocket socket = TlsSetup.checkingName(
                authorities.context().getSocketFactory().createSocket(plain, endpoint.host(), endpoint.port(), true));
        try {
            socket.startHandshake();
            return socket;
        } catch (SSLException e) {
            throw brokenConnection(e).orElse(e);
        }
    }

    /** Java reports a broken connection as a TLS error if it uses TLS. */
    private static Optional<IOException> brokenConnection(SSLException e) {
        for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof SocketException || cause instanceof EOFException) {
                return Optional.of(new IOException(cause.getMessage(), e));
            }
        }
        return Optional.empty();
    }

    /** Whether the connection can be reused. */
    boolean isPersistent() {
        return persistent;
    }

    /**
     * Sends a request and reads the response.
     *
     * @param moved receives the number of bytes in either direction as they are transferred
     * @param sent receives the number of bytes of the request's body
     * @param into receives the response's body, unless the request has a stream for it
     */
    RegistryAnswer exchange(Call call, LongConsumer moved, LongConsumer sent, OutputStream into) throws IOException {
        persistent = false; // until the response is complete
        in.moved = moved;
        ClassicHttpRequest request = request(call);
        try {
            Optional<ClassicHttpResponse> early = send(request, call.body(), sent.andThen(moved));
            ClassicHttpResponse response = early.isPresent() ? early.get() : finalResponse();
            if (MessageSupport.canResponseHaveBody(call.method(), response)) {
                http.receiveResponseEntity(response);
                boolean isContent =
                        response.getCode() == HttpStatus.SC_OK && call.content().isPresent();
                response.getEntity()
                        .getContent()
                        .transferTo(isContent ? call.content().get() : into);
            }
            persistent = early.isEmpty()
                    && DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, response, HttpCoreContext.create());
            return new RegistryAnswer(call.uri(), response, new byte[0]);
        } catch (ConnectionClosedException | TruncatedChunkException e) {
            throw new IOException("it closed the connection during a response", e);
        } catch (HttpException | MessageConstraintException | MalformedChunkCodingException e) {
            throw new IOException("its response is not valid HTTP/1.1", e); // HttpCore's message quotes the response
        } catch (SSLException e) {
            throw new IOException(e.getMessage(), e); // the handshake succeeded, so the connection broke
        }
    }

    private ClassicHttpResponse finalResponse() throws IOException, HttpException {
        ClassicHttpResponse response;
        do {
            response = nextResponse();
        } while (response.getCode() < HttpStatus.SC_OK);
        return response;
    }

    /** The final response, if it has arrived. A server may send 1xx unasked, and still waits for the body then. */
    private Optional<ClassicHttpResponse> earlyResponse() throws IOException, HttpException {
        // HttpCore may have buffered the next response together with a provisional one.
        for (boolean arrived = in.available() > 0; arrived; arrived = http.isDataAvailable(Timeout.ONE_MILLISECOND)) {
            ClassicHttpResponse response = nextResponse();
            if (response.getCode() >= HttpStatus.SC_OK) {
                return Optional.of(response);
            }
        }
        return Optional.empty();
    }

    private ClassicHttpResponse nextResponse() throws IOException, HttpException {
        in.mayEnd = false;
        ClassicHttpResponse response = http.receiveResponseHeader();
        in.mayEnd = true;
        return response;
    }

    /** Empty if all was sent. A server that rejects a body may respond early and close, and that response is returned. */
    private Optional<ClassicHttpResponse> send(ClassicHttpRequest request, Optional<Call.Body> body, LongConsumer sent)
            throws IOException, HttpException {
        http.sendRequestHeader(request);
        http.flush();
        long length = body.map(Call.Body::length).orElse(0L);
        long offset = 0;
        while (offset < length) {
            Optional<ClassicHttpResponse> early = earlyResponse();
            if (early.isPresent()) {
                return early;
            }
            long step;
            try {
                step = body.get().transferTo(out, offset, Math.min(STEP, length - offset));
            } catch (IOException e) {
                requireReadable(body.get(), offset);
                return Optional.of(finalResponse());
            }
            if (step <= 0) {
                throw new RetryingHttp.LocalReadFailed(new EOFException("it was truncated while it was read"));
            }
            sent.accept(step);
            offset += step;
        }
        return Optional.empty();
    }

    /** When the kernel copies from file to connection, the exception does not say which of them failed. */
    private static void requireReadable(Call.Body body, long offset) throws RetryingHttp.LocalReadFailed {
        try {
            body.transferTo(Channels.newChannel(OutputStream.nullOutputStream()), offset, 1);
        } catch (IOException e) {
            throw new RetryingHttp.LocalReadFailed(e);
        }
    }

    private static ClassicHttpRequest request(Call call) throws ProtocolException {
        URI uri = URI.create(call.uri().toASCIIString());
        ClassicHttpRequest request = new BasicClassicHttpRequest(call.method(), uri);
        request.addHeader(HttpHeaders.HOST, Endpoint.authority(uri));
        request.addHeader(HttpHeaders.USER_AGENT, "arkeeper");
        if (call.body().isPresent() || !Method.isSafe(call.method())) {
            request.addHeader(
                    HttpHeaders.CONTENT_LENGTH,
                    call.body().map(Call.Body::length).orElse(0L));
        }
        if (call.headers().values().stream().flatMapToInt(String::chars).anyMatch(each -> each < ' ')) {
            throw new ProtocolException("a request header has control characters");
        }
        call.headers().forEach(request::addHeader);
        return request;
    }

    /** Sends no TLS close message, because that could wait for the peer. */
    @Override
    public void close() {
        Closer.closeQuietly(channel);
    }

    /** HttpCore's connection, which reads from the given stream. */
    private static final class Http extends DefaultBHttpClientConnection {
        Http(Socket socket, InputStream in) throws IOException {
            super(LIMITS);
            bind(new SocketHolder(socket) {
                @Override
                protected InputStream getInputStream(Socket unused) {
                    return in;
                }
            });
        }
    }

    /** Counts bytes as they arrive, and refuses a truncated head, which HttpCore takes for a complete one. */
    private static final class Received extends FilterInputStream {
        private LongConsumer moved = bytes -> {};
        private boolean mayEnd;

        Received(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int read = in.read(bytes, offset, length);
            if (read < 0 && !mayEnd) {
                throw new EOFException("it closed the connection without a complete response");
            }
            moved.accept(Math.max(0, read));
            return read;
        }
    }
}
