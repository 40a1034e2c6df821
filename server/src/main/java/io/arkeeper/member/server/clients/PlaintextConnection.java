package io.arkeeper.member.server.clients;

import io.arkeeper.member.common.Loopback;
import io.arkeeper.member.internals.ZooKeeperFields;
import io.arkeeper.member.server.hold.HoldableConnection;
import io.arkeeper.member.server.limits.ClientRequestMemory;
import io.arkeeper.member.server.limits.PartialRequestBudget;
import io.arkeeper.member.server.limits.UnreadAnswerBudget;
import io.arkeeper.member.server.login.AuditedConnection;
import io.arkeeper.member.server.login.RequestedChange;
import io.arkeeper.member.server.login.SuperuserScheme;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.server.requests.AddressedConnection;
import io.arkeeper.member.server.requests.FloodControl;
import io.arkeeper.member.server.requests.MalformedInput;
import io.arkeeper.member.superuser.SuperuserSession;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import org.apache.jute.Record;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.NIOServerCnxnFactory.SelectorThread;
import org.apache.zookeeper.server.NioConnection;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;

/**
 * A client's plaintext connection. The memory of its incomplete requests and unread answers is limited, it can be held through
 * an election, and what the superuser does with it is reported.
 *
 * <p>Unless {@code stockZooKeeper} is set, it also saves two hand-overs between threads. It reads all requests that have
 * arrived before it returns to the selector; ZooKeeper returns after each. And the thread that has prepared an answer writes it
 * if little else is under way; ZooKeeper passes each answer to the selector, which passes it to a thread that writes.
 *
 * <p><b>Invariants.</b> One thread at a time reads. Any thread may send, and messages reach the socket whole and in the order
 * of {@link #sendBuffer}.
 */
final class PlaintextConnection extends NioConnection
        implements AddressedConnection, AuditedConnection, HoldableConnection.Owner {

    private static final int MAX_READ_AHEAD = 32; // requests; other connections wait meanwhile
    private static final int FEW_UNDER_WAY = 16; // requests of all connections
    private static final int MAX_DIRECT_BYTES = 16 * 1024; // Java keeps a native buffer of that size for each thread
    private static final int MAX_COMMAND_REST = 1024; // bytes
    private static final EncodedListings LISTINGS = new EncodedListings();
    private static final InetAddress UNCOUNTED = InetAddress.ofLiteral("0.0.0.0");

    private final SocketChannel socket;
    private final InetSocketAddress from;
    private final boolean isOfSidecar;
    private final ClientGuards guards;
    private final PartialRequestBudget.Share partial;
    private final UnreadAnswerBudget.Share answers;
    private final HoldableConnection holdable = new HoldableConnection(this);
    private final boolean stock = ProcessContext.current().stockZooKeeper();
    private volatile Optional<SuperuserSession> superuser = Optional.empty();
    private volatile boolean receives = true;
    private boolean hasReadRequest;

    PlaintextConnection(
            SocketChannel socket,
            SelectionKey key,
            NIOServerCnxnFactory port,
            SelectorThread selector,
            ClientGuards guards)
            throws IOException {
        super(socket, key, port, selector);
        this.socket = socket;
        this.guards = guards;
        from = (InetSocketAddress) socket.getRemoteAddress();
        isOfSidecar = Loopback.isOfSidecar(from.getAddress(), socket.socket().getLocalAddress());
        partial = guards.requests.of(from.getAddress(), this, new SocketReader(key, port, selector));
        answers = guards.answers.of(this, () -> close(DisconnectReason.CONNECTION_CLOSE_FORCED));
    }

    @Override
    public InetSocketAddress from() {
        return from;
    }

    /** ZooKeeper uses it only to count connections for {@code clientCnxns}. No client has the wildcard address. */
    @Override
    public InetAddress getSocketAddress() {
        return isOfSidecar && socket.isOpen() ? UNCOUNTED : super.getSocketAddress();
    }

    @Override
    public HoldableConnection holdable() {
        return holdable;
    }

    @Override
    public void becomes(SuperuserSession session) {
        Optional<SuperuserSession> before = superuser;
        superuser = Optional.of(session);
        before.ifPresent(SuperuserSession::ended);
    }

    @Override
    protected void ready(SelectionKey key) throws InterruptedException {
        int requests = 0;
        do {
            hasReadRequest = false;
            if (!mayTransfer(key)) {
                return;
            }
            transfer(key);
            ByteBuffer incoming = incomingBuffer;
            if (incoming.capacity() > Integer.BYTES) { // a length has four bytes, and no request so few
                partial.arrives(incoming.capacity(), incoming.position());
            } else if (incoming.hasRemaining()) {
                partial.complete();
            }
            requests++;
        } while (!stock
                && hasReadRequest
                && receives
                && key.isValid()
                && requests < MAX_READ_AHEAD
                && !FloodControl.isFlood(this));
    }

    /** Reads the length of the next request before ZooKeeper does, which allocates the request as soon as it has its length. */
    private boolean mayTransfer(SelectionKey key) {
        ByteBuffer length = incomingBuffer;
        try {
            if (length.capacity() != Integer.BYTES || !key.isReadable() || socket.read(length) < 0) {
                return true;
            }
        } catch (IOException | CancelledKeyException e) {
            return true; // ZooKeeper fails too, and closes the connection
        }
        if (length.hasRemaining()) {
            return false;
        }
        if (OversizedRequests.isLength(length.getInt(0))) {
            return true; // or a four-letter command
        }
        if (guards.refusesClients && !mayBeSuperuser()) {
            close(RefusingPort.REFUSED);
            return false;
        }
        return partial.arrives(length.getInt(0), 0);
    }

    /** The superuser connects from inside the pod, and authenticates only once it has a session. A sidecar can look the same. */
    private boolean mayBeSuperuser() {
        return Loopback.isInsidePod(from.getAddress())
                || from.getAddress().equals(socket.socket().getLocalAddress());
    }

    /** Until a client has authenticated as the superuser, it can only do that, or end its session. */
    private boolean isRefused(ByteBuffer request) {
        int type = request.limit() < 2 * Integer.BYTES ? OpCode.error : request.getInt(Integer.BYTES);
        return type != OpCode.auth && type != OpCode.closeSession && !SuperuserScheme.hasAuthenticated(this);
    }

    @Override
    public int getInterestOps() {
        return super.getInterestOps() & (partial.isWaiting() ? ~SelectionKey.OP_READ : ~0);
    }

    @Override
    protected void readRequest() throws IOException {
        if (guards.refusesClients && isRefused(incomingBuffer)) {
            disconnectReason = RefusingPort.REFUSED;
            throw new CloseRequestException("the member refuses clients", disconnectReason);
        }
        Optional<SuperuserSession> audited = superuser;
        if (audited.isPresent()) {
            RequestedChange asked = RequestedChange.of(incomingBuffer);
            asked.change().ifPresentOrElse(change -> audited.get().asksFor(asked.id(), change), audited.get()::reads);
        }
        hasReadRequest = true;
        super.readRequest();
    }

    @Override
    public void disableRecv(boolean waitDisableRecv) {
        receives = false;
        super.disableRecv(waitDisableRecv);
    }

    @Override
    public void enableRecv() {
        receives = true;
        super.enableRecv();
    }

    @Override
    public int sendResponse(ReplyHeader header, Record answer, String tag, String cacheKey, Stat stat, int operation) {
        guards.failedLogins.look(header.getErr());
        superuser.ifPresent(session -> session.answered(header.getXid(), RequestedChange.result(header, answer)));
        return super.sendResponse(header, answer, tag, cacheKey, stat, operation);
    }

    /**
     * A listing has the same three parts as in ZooKeeper, but shares its body with other connections. That body is read-only, so
     * the limit for unread answers cannot see its array, and counts it for each answer as it counts ZooKeeper's copies.
     */
    @Override
    protected ByteBuffer[] serialize(ReplyHeader header, Record answer, String cacheKey, Stat stat, int operation)
            throws IOException {
        if (stock
                || !(answer instanceof GetChildrenResponse listing)
                || listing.getChildren().isEmpty()) {
            return super.serialize(header, answer, cacheKey, stat, operation);
        }
        byte[] head = RequestRecord.fromRecord(header).readBytes();
        byte[] body = LISTINGS.bytes(listing);
        int length = head.length + body.length;
        Optional.ofNullable(serverStats()).ifPresent(stats -> stats.updateClientResponseSize(length));
        return new ByteBuffer[] {
            ByteBuffer.allocate(Integer.BYTES).putInt(0, length),
            ByteBuffer.wrap(head),
            ByteBuffer.wrap(body).asReadOnlyBuffer()
        };
    }

    /** @param parts of one message: its length, its header and its body; or all in one for the first */
    @Override
    public void sendBuffer(ByteBuffer... parts) {
        if (!answers.queues(parts)) {
            return;
        }
        if (ServerAccess.isCloseMark(parts[0])) {
            holdable.markClosing();
        }
        int xid = parts.length > 1 ? parts[1].getInt(0) : 0;
        if (holdable.tryDeferOutput(xid, () -> super.sendBuffer(parts))) {
            return;
        }
        if (!stock && parts.length > 1 && xid != ClientCnxn.NOTIFICATION_XID && hasNothingElseToDo()) {
            sendNow(parts);
        } else {
            super.sendBuffer(parts);
        }
    }

    /** Under load the selector's threads write several answers at once, and this thread has others to prepare. */
    private boolean hasNothingElseToDo() {
        return ServerAccess.server(this).getInProcess() <= FEW_UNDER_WAY && holdable.isAnswered();
    }

    /** Writes without waiting, unless earlier messages are queued. What the kernel does not take is queued as usual. */
    private void sendNow(ByteBuffer... parts) {
        Queue<?> queued = ZooKeeperFields.unsentAnswers(this);
        synchronized (queued) {
            if (queued.isEmpty() && isWritten(parts)) {
                packetSent();
            } else {
                super.sendBuffer(parts);
            }
        }
    }

    private boolean isWritten(ByteBuffer... parts) {
        if (parts[parts.length - 1].remaining() > MAX_DIRECT_BYTES) {
            return false;
        }
        try {
            socket.write(parts);
        } catch (IOException e) {
            return false; // the selector's thread fails too, and closes the connection
        }
        return Arrays.stream(parts).noneMatch(ByteBuffer::hasRemaining);
    }

    @Override
    protected void packetSent() {
        super.packetSent();
        answers.sent();
    }

    /** Frees the unsent answers, but not while the socket is open: the client could get an answer behind half of another. */
    @Override
    public void close(DisconnectReason reason) {
        if (reason == DisconnectReason.IO_EXCEPTION && getSessionId() != 0 && isSocketOpen()) {
            reportOversized();
        }
        if (reason == DisconnectReason.CLOSE_CONNECTION_COMMAND) {
            skipRestOfCommand();
        }
        super.close(reason);
        if (!isSocketOpen()) {
            ZooKeeperFields.unsentAnswers(this).clear();
        }
    }

    /**
     * ZooKeeper reads four bytes of a command, and {@code echo} sends more. Linux resets a connection that is closed with unread
     * bytes, and the client can then lose the response.
     */
    private void skipRestOfCommand() {
        try {
            int unread = socket.socket().getInputStream().available(); // the socket blocks by now
            socket.read(ByteBuffer.allocate(Math.min(unread, MAX_COMMAND_REST)));
        } catch (IOException _) {
            // the client has closed the connection
        }
    }

    /** ZooKeeper has read only the length of such a request. */
    private void reportOversized() {
        ByteBuffer length = incomingBuffer;
        if (length.capacity() == Integer.BYTES && OversizedRequests.isLength(length.getInt(0))) {
            ByteBuffer beginning = ByteBuffer.allocate(OversizedRequests.BEGINNING);
            try {
                socket.read(beginning);
            } catch (IOException e) {
                beginning.position(0); // the report has no path then
            }
            guards.oversized.add(this, length.getInt(0), beginning.flip());
        }
    }

    /** Frees the memory now, because ZooKeeper keeps references to closed connections, as in its log of committed requests. */
    void end() {
        guards.closed(disconnectReason);
        if (hasEndedMalformed()) {
            guards.blocked.malformed(from);
        }
        partial.end();
        answers.end();
        incomingBuffer = ByteBuffer.allocate(1); // one that is never full
        superuser.ifPresent(SuperuserSession::ended);
    }

    /** Whether it was closed because of bytes that no ZooKeeper client sends. */
    private boolean hasEndedMalformed() {
        ByteBuffer received = incomingBuffer.duplicate();
        boolean inSession = getSessionId() != 0;
        boolean holdsMessage = received.capacity() != Integer.BYTES; // until then the buffer is as long as a length
        boolean hasBegun = holdsMessage || received.position() > 0;
        return switch (disconnectReason) {
            case UNABLE_TO_READ_FROM_CLIENT -> hasBegun && !inSession;
            case IO_EXCEPTION ->
                hasBegun
                        && (holdsMessage
                                ? MalformedInput.isMessage(received.rewind(), inSession)
                                : MalformedInput.isLength(received.getInt(0), inSession));
            default -> false;
        };
    }

    private final class SocketReader implements ClientRequestMemory.Reader {

        private final SelectionKey key;
        private final NIOServerCnxnFactory port;
        private final SelectorThread selector;

        SocketReader(SelectionKey key, NIOServerCnxnFactory port, SelectorThread selector) {
            this.key = key;
            this.port = port;
            this.selector = selector;
        }

        @Override
        public void resume() {
            selector.addInterestOpsUpdateRequest(key);
        }

        @Override
        public boolean isPaused() {
            return !receives;
        }

        @Override
        public boolean isBehind() {
            try {
                return socket.socket().getInputStream().available() >= PartialRequestBudget.SMALL;
            } catch (IOException e) {
                return false; // it is closed
            }
        }

        @Override
        public void keepOpen() {
            port.touchCnxn(PlaintextConnection.this);
        }
    }
}
