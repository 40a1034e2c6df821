package io.arkeeper.cli.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** The server's side of a WebSocket (RFC 6455) with the protocol {@code v4.channel.k8s.io}. It reads channel 0. */
final class PodChannels extends InputStream {

    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;

    private final DataInputStream in;
    private final DataOutputStream out;
    private InputStream frame = InputStream.nullInputStream();
    private int failure = 1;

    /** Accepts the handshake. */
    PodChannels(Map<String, String> headers, InputStream in, OutputStream out) throws IOException {
        this.in = new DataInputStream(in);
        this.out = new DataOutputStream(new BufferedOutputStream(out));
        this.out.writeBytes("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                + "Sec-WebSocket-Protocol: v4.channel.k8s.io\r\nSec-WebSocket-Accept: %s\r\n\r\n"
                        .formatted(accepted(headers.get("sec-websocket-key"))));
        this.out.flush();
    }

    private static String accepted(String key) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-1")
                            .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The channels of data and of errors each begin with the port, which the client does not read. */
    void beginForwarding() throws IOException {
        send(0, new byte[2]);
        send(1, new byte[2]);
    }

    void send(int channel, byte[] bytes) throws IOException {
        out.write(0x80 | BINARY);
        if (bytes.length < 125) {
            out.write(bytes.length + 1);
        } else {
            out.write(126);
            out.writeShort(bytes.length + 1);
        }
        out.write(channel);
        out.write(bytes);
        out.flush();
    }

    /** Sets the exit code of a program that fails. */
    void failWith(int code) {
        failure = code;
    }

    /** @param output of a program; empty if it fails */
    void exit(Optional<String> output) throws IOException {
        send(1, output.orElse("").getBytes(UTF_8));
        send(3, (output.isPresent() ? "{\"status\":\"Success\"}" : """
                {"status":"Failure","reason":"NonZeroExitCode","details":{"causes":[{"reason":"ExitCode","message":"%d"}]}}
                """.formatted(failure)).getBytes(UTF_8));
        out.write(new byte[] {(byte) (0x80 | CLOSE), 0});
        out.flush();
        transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public int read() throws IOException {
        while (frame.available() == 0) {
            int opcode = in.readUnsignedByte() & 0x0f;
            int length = in.readUnsignedByte() & 0x7f;
            byte[] payload = new byte[length == 126 ? in.readUnsignedShort() : length];
            byte[] mask = in.readNBytes(4);
            in.readFully(payload);
            if (opcode == CLOSE) {
                return -1;
            }
            for (int at = 0; at < payload.length; at++) {
                payload[at] ^= mask[at % mask.length];
            }
            if (opcode == PING) {
                out.write(new byte[] {(byte) (0x80 | PONG), (byte) payload.length});
                out.write(payload);
                out.flush();
            }
            if (opcode == BINARY) {
                frame = new ByteArrayInputStream(payload, 1, payload.length - 1);
            }
        }
        return frame.read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int next = length == 0 ? -1 : read();
        if (next < 0) {
            return length == 0 ? 0 : -1;
        }
        bytes[offset] = (byte) next;
        return 1;
    }
}
