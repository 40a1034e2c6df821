package io.arkeeper.systemtest.bench;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * The server's end of a TLS 1.3 connection with a JDK client. It skips bytes without decrypting them; the client does all
 * its work as usual. After a wrong count of records, the next one would not decrypt.
 */
final class SkippingTls {
    private static final int HEADER_BYTES = 5; // type, version, length
    private static final int TRAILER_BYTES = 1 + 16 + 16; // inner type, the JDK's padding, tag

    private final SocketChannel channel;
    private final SSLSocket socket;
    private final InputStream in;
    private final Object counter; // of the records that were read; each is decrypted with its number
    private final Method countRecord;
    private final ByteBuffer records = ByteBuffer.allocateDirect(256 << 10);

    SkippingTls(SocketChannel channel, SSLContext tls) throws IOException, ReflectiveOperationException {
        this.channel = channel;
        channel.socket().setTcpNoDelay(true);
        socket = (SSLSocket) tls.getSocketFactory().createSocket(channel.socket(), null, true);
        socket.setEnabledProtocols(new String[] {"TLSv1.3"});
        try {
            socket.startHandshake();
        } catch (IOException e) {
            throw clientGaveUp(e);
        }
        in = socket.getInputStream();
        Object context = field(socket, "SSLSocketImpl", "conContext");
        Object cipher = field(field(context, "TransportContext", "inputRecord"), "InputRecord", "readCipher");
        counter = field(cipher, "SSLCipher$SSLReadCipher", "authenticator");
        countRecord = Class.forName("sun.security.ssl.Authenticator").getDeclaredMethod("increaseSequenceNumber");
        countRecord.setAccessible(true);
    }

    private static Object field(Object owner, String type, String name) throws ReflectiveOperationException {
        Field field = Class.forName("sun.security.ssl." + type).getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** @param bytes all that the client sends before it waits for a response */
    void skip(long bytes) throws IOException, ReflectiveOperationException {
        long left = bytes - in.skip(in.available());
        records.limit(0);
        while (left > 0) {
            require(HEADER_BYTES);
            int length = records.getShort(records.position() + HEADER_BYTES - Short.BYTES);
            require(HEADER_BYTES + length);
            records.position(records.position() + HEADER_BYTES + length);
            countRecord.invoke(counter);
            left -= length - TRAILER_BYTES;
        }
    }

    private void require(int bytes) throws IOException {
        while (records.remaining() < bytes) {
            if (channel.read(records.compact()) < 0) {
                throw new EOFException();
            }
            records.flip();
        }
    }

    void write(byte[] bytes) throws IOException {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException e) {
            throw clientGaveUp(e);
        }
    }

    /** On busy processors a server of the lowest priority can answer later than its client waits. */
    private static SocketException clientGaveUp(IOException cause) {
        return new SocketException("the client has closed the connection", cause);
    }
}
