package io.arkeeper.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetSASLResponse;
import org.apache.zookeeper.proto.SyncRequest;
import org.apache.zookeeper.proto.WatcherEvent;

/**
 * One connection of a session, which sends only what a test says, reads only when the test does, and never connects again.
 * ZooKeeper's client has no call for some requests, and drops the events that it has no watcher for.
 *
 * <p>A method that takes an {@code xid} does not wait: {@link #read} shows the answers in their order.
 */
public final class SessionSocket implements AutoCloseable {

    private static final int SESSION_TIMEOUT_MS = 30_000;
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String ANY_ADDRESS = "0.0.0.0";

    /** @param body each byte as one character, so that answers can be compared */
    public record Answer(Code code, String body) {

        public ByteBuffer bytes() {
            return ByteBuffer.wrap(body.getBytes(ISO_8859_1));
        }

        /** Fails if it is an error. */
        public <T extends Record> T as(T record) throws IOException {
            assertThat(code).isEqualTo(Code.OK);
            return parse(new ByteArrayInputStream(body.getBytes(ISO_8859_1)), record);
        }
    }

    private final Socket socket;
    private final DataInputStream in;
    private final ConnectResponse session;
    private final List<String> events = new ArrayList<>();
    private int lastXid;

    /** Begins a session at {@code HOST:PORT}. */
    public SessionSocket(String server) throws IOException {
        this(server, ANY_ADDRESS);
    }

    /** @param from the client's own address */
    public SessionSocket(String server, String from) throws IOException {
        this(connect(server, from));
    }

    /** Begins a session over a connected socket, which may have TLS. */
    public SessionSocket(Socket socket) throws IOException {
        this(socket, SESSION_TIMEOUT_MS);
    }

    /** @param timeoutMs the session timeout to ask for, instead of 30 seconds */
    public SessionSocket(Socket socket, int timeoutMs) throws IOException {
        this(socket, timeoutMs, 0, new byte[16]);
    }

    private SessionSocket(Socket socket, int timeoutMs, long id, byte[] password) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true); // otherwise what follows a handshake waits 40 ms, and requests arrive together
        in = new DataInputStream(socket.getInputStream());
        write(new ConnectRequest(0, 0, timeoutMs, id, password, false));
        session = parse(frame(DEADLINE), new ConnectResponse());
    }

    private static Socket connect(String server, String from) throws IOException {
        String[] parts = server.split(":");
        return new Socket(parts[0], Integer.parseInt(parts[1]), InetAddress.ofLiteral(from), 0);
    }

    public long id() {
        return session.getSessionId();
    }

    /** Continues the session at another server, while this connection stays open. */
    public SessionSocket moveTo(String server) throws IOException {
        return moveTo(server, ANY_ADDRESS);
    }

    public SessionSocket moveTo(String server, String from) throws IOException {
        return new SessionSocket(connect(server, from), SESSION_TIMEOUT_MS, id(), session.getPasswd());
    }

    /** The next request of {@link #send} gets this xid. */
    public void continueWith(int xid) {
        lastXid = xid - 1;
    }

    /** Does not wait for the answer. */
    public void send(int type, Record... request) throws IOException {
        List<Record> parts = new ArrayList<>(List.of(new RequestHeader(++lastXid, type)));
        parts.addAll(List.of(request));
        write(parts.toArray(Record[]::new));
    }

    /**
     * The next answer. Events before it go to {@link #events}.
     *
     * @throws IOException if the member closes the connection
     */
    public Answer next() throws IOException {
        while (true) {
            ByteArrayInputStream frame = frame(DEADLINE);
            ReplyHeader header = parse(frame, new ReplyHeader());
            if (header.getXid() == 0) { // the protocol's version, with which ZooKeeper answers createSession
                throw new IOException("the member answers as it does for a new connection");
            }
            Answer answer = new Answer(Code.get(header.getErr()), new String(frame.readAllBytes(), ISO_8859_1));
            if (header.getXid() != ClientCnxn.NOTIFICATION_XID) {
                return answer;
            }
            WatcherEvent event = answer.as(new WatcherEvent());
            events.add(EventType.fromInt(event.getType()) + " " + event.getPath());
        }
    }

    /** Those that came before the last answer of {@link #next}, such as {@code NodeCreated /a}. */
    public List<String> events() {
        return List.copyOf(events);
    }

    /** {@link #send} and {@link #next}. */
    public Answer ask(int type, Record... request) throws IOException {
        send(type, request);
        return next();
    }

    /** Asks for a znode without a watch, and waits for the answer. */
    public void ask(String path) throws IOException {
        write(new RequestHeader(1, OpCode.exists), new ExistsRequest(path, false));
        String answer = read();
        if (!answer.startsWith("1 ")) {
            throw new IOException("the connection is " + answer);
        }
    }

    /** Asks for the root; empty where the connection is ended instead. */
    public Optional<Code> exists() throws IOException {
        try {
            return Optional.of(ask(OpCode.exists, new ExistsRequest("/", false)).code());
        } catch (EOFException e) {
            return Optional.empty();
        }
    }

    /** Sets a watch. */
    public void exists(int xid, String path) throws IOException {
        write(new RequestHeader(xid, OpCode.exists), new ExistsRequest(path, true));
    }

    /** Returns once the member has applied all that the leader had committed. */
    public void sync() throws IOException {
        assertThat(ask(OpCode.sync, new SyncRequest("/")).code()).isEqualTo(Code.OK);
    }

    public void sync(int xid) throws IOException {
        write(new RequestHeader(xid, OpCode.sync), new SyncRequest("/"));
    }

    public void create(int xid, String path) throws IOException {
        write(new RequestHeader(xid, OpCode.create), new CreateRequest(path, new byte[0], Ids.OPEN_ACL_UNSAFE, 0));
    }

    public void getData(int xid, String path) throws IOException {
        write(new RequestHeader(xid, OpCode.getData), new GetDataRequest(path, false));
    }

    /** Does not wait for the answer. */
    public void ping() throws IOException {
        write(new RequestHeader(ClientCnxn.PING_XID, OpCode.ping));
    }

    /** The next message as its {@code xid} and error, or "closed", or "silent" if none comes in time. */
    public String read(Duration within) throws IOException {
        try {
            ReplyHeader header = parse(frame(within), new ReplyHeader());
            return header.getXid() + " " + Code.get(header.getErr());
        } catch (SocketTimeoutException e) {
            return "silent";
        } catch (EOFException | SocketException e) {
            return "closed";
        }
    }

    public String read() throws IOException {
        return read(DEADLINE);
    }

    public void digest(String login, String password) throws IOException {
        ask(OpCode.auth, new AuthPacket(0, "digest", (login + ":" + password).getBytes(UTF_8)));
    }

    /** @param actingAs the identity that the client asks for with its own password */
    public void sasl(String login, String password, String actingAs) throws IOException {
        SaslClient client = Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"}, actingAs, "zookeeper", "zk-sasl-md5", Map.of(), callbacks -> {
                    for (Callback callback : callbacks) {
                        switch (callback) {
                            case NameCallback name -> name.setName(login);
                            case PasswordCallback secret -> secret.setPassword(password.toCharArray());
                            case RealmCallback realm -> realm.setText(realm.getDefaultText());
                            default -> throw new IOException("unexpected " + callback);
                        }
                    }
                });
        byte[] token = new byte[0];
        while (!client.isComplete()) {
            Answer answer = tryLogin(token);
            if (answer.code() != Code.OK) {
                throw new IOException("the login of %s ended with %s".formatted(login, answer.code()));
            }
            token = client.evaluateChallenge(answer.as(new SetSASLResponse()).getToken());
        }
    }

    /** One step of SASL: sends a token, and returns the one in the answer, which must be no error. */
    public byte[] login(byte... token) throws IOException {
        byte[] answer = tryLogin(token).as(new SetSASLResponse()).getToken();
        return answer == null ? new byte[0] : answer;
    }

    public Answer tryLogin(byte... token) throws IOException {
        return ask(OpCode.sasl, new GetSASLRequest(token));
    }

    private ByteArrayInputStream frame(Duration within) throws IOException {
        socket.setSoTimeout(Math.toIntExact(within.toMillis()));
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return new ByteArrayInputStream(frame);
    }

    private static <T extends Record> T parse(ByteArrayInputStream bytes, T record) throws IOException {
        record.deserialize(BinaryInputArchive.getArchive(bytes), "");
        return record;
    }

    private void write(Record... parts) throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        for (Record part : parts) {
            part.serialize(BinaryOutputArchive.getArchive(frame), "");
        }
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + frame.size())
                        .putInt(frame.size())
                        .put(frame.toByteArray())
                        .array());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
