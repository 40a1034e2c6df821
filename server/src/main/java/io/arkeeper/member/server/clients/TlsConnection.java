package io.arkeeper.member.server.clients;

import io.arkeeper.member.server.hold.HoldableConnection;
import io.arkeeper.member.server.limits.ClientRequestMemory;
import io.arkeeper.member.server.limits.PartialRequestBudget;
import io.arkeeper.member.server.limits.RequestAssembler;
import io.arkeeper.member.server.limits.UnreadAnswerBudget;
import io.arkeeper.member.server.requests.MalformedInput;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.NettyServerCnxn;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;
import org.apache.zookeeper.server.ServerMetrics;

/**
 * A client's TLS connection that the {@link TlsPort} has admitted. The memory of its incomplete requests and unread answers is
 * limited, and it is closed if it begins no session; ZooKeeper would let it stay open.
 *
 * <p>Only the connection's own thread of Netty calls it, except for the {@link AnswerCounter} and the {@link
 * ChannelReader}.
 */
public final class TlsConnection {

    private static final AttributeKey<TlsConnection> OWN = AttributeKey.valueOf(TlsConnection.class, "own");
    private static final int XID_AT = Integer.BYTES; // behind the length
    private static final int ERROR_AT = 2 * Integer.BYTES + Long.BYTES; // behind the length, the xid and the zxid
    private static final int SESSIONLESS_MS = 10_000; // ZooKeeper's default for plaintext connections

    private final NettyServerCnxn connection;
    private final Channel channel;
    private final ClientGuards guards;
    private final RequestAssembler requests = new RequestAssembler(BinaryInputArchive.maxBuffer);
    private final PartialRequestBudget.Share partial;
    private final UnreadAnswerBudget.Share answers;
    private final HoldableConnection holdable;
    private final Future<?> sessionless;

    private TlsConnection(NettyServerCnxn connection, ChannelHandlerContext context, ClientGuards guards) {
        this.connection = connection;
        this.channel = context.channel();
        this.guards = guards;
        this.partial = guards.requests.of(address(channel), connection, new ChannelReader());
        this.answers = guards.answers.of(connection, this::abort);
        this.holdable = new HoldableConnection(connection);
        int timeout = Integer.getInteger(NIOServerCnxnFactory.ZOOKEEPER_NIO_SESSIONLESS_CNXN_TIMEOUT, SESSIONLESS_MS);
        this.sessionless = context.executor().schedule(this::expire, timeout, TimeUnit.MILLISECONDS);
    }

    static void attach(NettyServerCnxn connection, ChannelHandlerContext context, ClientGuards guards) {
        TlsConnection open = new TlsConnection(connection, context, guards);
        Future<?> _ = open.channel.closeFuture().addListener(_ -> open.answers.end());
        context.pipeline().addLast(ImmediateEventExecutor.INSTANCE, open.new AnswerCounter());
        open.channel.attr(HoldableConnection.OF_CHANNEL).set(open.holdable);
        open.channel.attr(OWN).set(open);
    }

    /** Empty for a connection that was refused or has ended. */
    public static Optional<TlsConnection> of(Channel channel) {
        return Optional.ofNullable(channel.attr(OWN).get());
    }

    static InetAddress address(Channel client) {
        return ((InetSocketAddress) client.remoteAddress()).getAddress();
    }

    /** The requests that have arrived completely by now. */
    public ByteBuf read(ByteBuf bytes) {
        boolean wasReadable = requests.impossibleLength() == 0;
        ByteBuf whole = requests.take(bytes);
        if (wasReadable && isInSession() && OversizedRequests.isLength(requests.impossibleLength())) {
            guards.oversized.add(connection, requests.impossibleLength(), oversized(whole));
        }
        if (whole.isReadable()) {
            partial.complete(); // the request before has arrived
        }
        if (requests.arrived() > PartialRequestBudget.SMALL
                && !partial.arrives(requests.announced(), requests.arrived())) {
            channel.config().setAutoRead(false);
        }
        if (isMalformed(whole)) {
            guards.blocked.malformed(channel.remoteAddress());
        }
        if (guards.refusesClients && beginsWithRequest(whole)) {
            whole.release();
            connection.close(RefusingPort.REFUSED);
            return Unpooled.EMPTY_BUFFER;
        }
        return whole;
    }

    /** A four-letter command looks like a length that is too large. */
    private static boolean beginsWithRequest(ByteBuf whole) {
        return whole.readableBytes() >= Integer.BYTES && !OversizedRequests.isLength(whole.getInt(whole.readerIndex()));
    }

    /** What has arrived behind the length of the request that is too long. Complete requests may come before it. */
    private static ByteBuffer oversized(ByteBuf whole) {
        int at = whole.readerIndex();
        while (!OversizedRequests.isLength(whole.getInt(at))) {
            at += Integer.BYTES + whole.getInt(at);
        }
        at += Integer.BYTES;
        return whole.nioBuffer(at, Math.min(whole.writerIndex() - at, OversizedRequests.BEGINNING));
    }

    /** Whether no ZooKeeper client sends these bytes. Leaves them as they are. */
    private boolean isMalformed(ByteBuf whole) {
        if (MalformedInput.isLength(requests.impossibleLength(), isInSession())) {
            return true;
        }
        boolean isFirst = !isInSession() && whole.readableBytes() > Integer.BYTES && requests.impossibleLength() == 0;
        return isFirst && MalformedInput.isMessage(first(whole), false);
    }

    private static ByteBuffer first(ByteBuf whole) {
        return whole.nioBuffer(whole.readerIndex() + Integer.BYTES, whole.getInt(whole.readerIndex()));
    }

    private boolean isInSession() {
        return connection.getSessionId() != 0;
    }

    /** False if it has dropped the message, which waited for this thread and no longer counts. */
    public boolean sends(Object message, ChannelPromise promise) {
        if (answers.hasEnded()) {
            drop(message, promise);
            return false;
        }
        if (message instanceof ByteBuf answer && answer.readableBytes() >= ERROR_AT + Integer.BYTES) {
            guards.failedLogins.look(answer.getInt(answer.readerIndex() + ERROR_AT));
        }
        return true;
    }

    private static void drop(Object answer, ChannelPromise promise) {
        ReferenceCountUtil.release(answer);
        promise.tryFailure(new ClosedChannelException());
    }

    /**
     * Call it after ZooKeeper has handled an event. When ZooKeeper resumes a connection it passes on the requests that have
     * waited, and then reads from the socket even if one of them has paused the connection again. That queue has no limit.
     */
    public void staysPaused() {
        if (isPaused() || partial.isWaiting()) {
            channel.config().setAutoRead(false);
        }
    }

    private boolean isPaused() {
        return (connection.getInterestOps() & SelectionKey.OP_READ) == 0;
    }

    private void expire() {
        if (!isInSession()) {
            ServerMetrics.getMetrics().SESSIONLESS_CONNECTIONS_EXPIRED.add(1);
            connection.close(DisconnectReason.CONNECTION_EXPIRED);
        }
    }

    /** ZooKeeper closes a connection once its answers are written, which a client that does not read prevents. */
    private void abort() {
        connection.close(DisconnectReason.CONNECTION_CLOSE_FORCED);
        ChannelHandlerContext belowTls = channel.pipeline().firstContext(); // null once the connection has ended
        if (belowTls != null) {
            Future<?> _ = belowTls.close();
        }
    }

    /** Frees the memory now, because ZooKeeper keeps references to closed connections, as in its log of committed requests. */
    void end() {
        channel.attr(OWN).set(null);
        channel.attr(HoldableConnection.OF_CHANNEL).set(null);
        sessionless.cancel(false);
        partial.end();
        requests.drop();
        DisconnectReason reason = ServerAccess.disconnectReason(connection);
        boolean byClient = reason == DisconnectReason.UNKNOWN;
        guards.closed(byClient ? DisconnectReason.CHANNEL_DISCONNECTED : reason);
        if (byClient && !isInSession() && requests.isMidway()) {
            guards.blocked.malformed(channel.remoteAddress());
        }
    }

    private final class ChannelReader implements ClientRequestMemory.Reader {

        private final AtomicBoolean isThreadBusy = new AtomicBoolean();

        @Override
        public void resume() {
            channel.eventLoop().execute(() -> channel.config().setAutoRead(!isPaused() && !partial.isWaiting()));
        }

        @Override
        public boolean isPaused() {
            return TlsConnection.this.isPaused();
        }

        /** Netty does not tell what the socket holds. Its thread is behind if it has not run the task of the call before. */
        @Override
        public boolean isBehind() {
            boolean wasBusy = isThreadBusy.getAndSet(true);
            if (!wasBusy) {
                channel.eventLoop().execute(() -> isThreadBusy.set(false));
            }
            return wasBusy || partial.isWaiting();
        }
    }

    /** Runs in the thread that answers, which can be faster than the one that encrypts. */
    private final class AnswerCounter extends ChannelOutboundHandlerAdapter {

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            ByteBuf answer = message instanceof ByteBuf bytes ? bytes : Unpooled.EMPTY_BUFFER;
            if (!answers.queuesCopy(answer.readableBytes())) {
                drop(message, promise);
                return;
            }
            ChannelPromise counted = promise.addListener(_ -> answers.sent());
            Runnable later = () -> {
                Future<?> _ = context.writeAndFlush(message, counted);
            };
            // ZooKeeper writes an empty buffer to close a connection, which must not wait
            if (answer.readableBytes() < XID_AT + Integer.BYTES
                    || !holdable.tryDeferOutput(answer.getInt(answer.readerIndex() + XID_AT), later)) {
                Future<?> _ = context.write(message, counted);
            }
        }
    }
}
