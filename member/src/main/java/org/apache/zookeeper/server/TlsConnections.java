package org.apache.zookeeper.server;

import static io.netty.handler.flush.FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES;

import io.arkeeper.member.server.limits.ClientAnswerMemory;
import io.arkeeper.member.server.limits.ClientRequestMemory;
import io.arkeeper.member.server.limits.PartialRequestBudget;
import io.arkeeper.member.server.limits.RequestAssembler;
import io.arkeeper.member.server.limits.UnreadAnswerBudget;
import io.arkeeper.member.server.login.ClientEngine;
import io.arkeeper.member.server.login.ClientLogin;
import io.arkeeper.member.server.requests.BlockedClients;
import io.arkeeper.member.server.requests.MalformedInput;
import io.arkeeper.member.server.stats.ClosedConnections;
import io.arkeeper.member.server.stats.FailedLogins;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.Login;
import org.apache.zookeeper.metrics.CounterSet;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;

/**
 * The TLS connections of clients, limited like plaintext connections. It differs from ZooKeeper's {@link
 * NettyServerCnxnFactory} in these points:
 *
 * <ul>
 *   <li>A connection counts towards the limits as soon as it is open. ZooKeeper counts it after the TLS handshake, so
 *       one address can open any number.
 *   <li>A connection that begins no session is closed after a while. ZooKeeper lets it stay open.
 *   <li>The memory for requests that have not arrived completely is {@linkplain ClientRequestMemory limited}, and
 *       so is that {@linkplain ClientAnswerMemory for answers}.
 *   <li>Addresses that send malformed messages can be {@linkplain BlockedClients blocked}.
 *   <li>Connections share one TLS context as long as the certificates are the same, so clients can resume TLS sessions.
 *       ZooKeeper creates a context for each connection.
 *   <li>Answers that are ready together share TLS records and a system call. ZooKeeper flushes each.
 * </ul>
 *
 * <p>It is in ZooKeeper's package because {@code CnxnChannelHandler}, which handles a connection, and the field that
 * holds it are package-private. ZooKeeper creates the instance by the name of this class.
 */
public final class TlsConnections extends NettyServerCnxnFactory {

    private static final AttributeKey<NettyServerCnxn> ZOOKEEPERS = AttributeKey.valueOf("NettyServerCnxn");
    private static final String TLS = "ssl"; // ZooKeeper's name of the handler
    private static final int XID_AT = Integer.BYTES; // behind the length
    private static final int ERROR_AT = 2 * Integer.BYTES + Long.BYTES; // behind the length, the number, and the zxid

    private static final AttributeKey<OpenConnection> OWN = AttributeKey.valueOf(TlsConnections.class, "own");

    private final Map<InetAddress, Integer> byAddress = new ConcurrentHashMap<>();
    private final AtomicInteger all = new AtomicInteger();
    private final Duration sessionless =
            Duration.ofMillis(Integer.getInteger(NIOServerCnxnFactory.ZOOKEEPER_NIO_SESSIONLESS_CNXN_TIMEOUT, 10_000));
    private final CounterSet ended = ClosedConnections.counter();
    private final FailedLogins failedLogins = new FailedLogins();
    private final ClientRequestMemory held = new ClientRequestMemory();
    private final ClientAnswerMemory unread = new ClientAnswerMemory();
    private final BlockedClients blocked = new BlockedClients();

    public TlsConnections() {
        super();
        channelHandler = new ClientHandler();
    }

    @Override
    protected void configureSaslLogin() throws IOException {
        Optional<Login> own = ClientLogin.open();
        if (own.isPresent()) {
            login = own.get();
        } else {
            super.configureSaslLogin();
        }
    }

    @Override
    public void start() {
        super.start();
        addBlockedAddressHandler();
    }

    @Override
    public void reconfigure(InetSocketAddress other) {
        super.reconfigure(other);
        addBlockedAddressHandler();
    }

    private void addBlockedAddressHandler() {
        ChannelPipeline accepting = getParentChannel().pipeline();
        if (accepting.get(BlockedAddressHandler.class) == null) {
            accepting.addFirst(new BlockedAddressHandler());
        }
    }

    @Override
    protected boolean limitTotalNumberOfCnxns() {
        return super.limitTotalNumberOfCnxns() || (getMaxCnxns() > 0 && all.get() > getMaxCnxns());
    }

    private boolean isTooMany(int fromOneAddress) {
        int most = getMaxClientCnxnsPerHost();
        return most > 0 && fromOneAddress > most;
    }

    /** ZooKeeper closes a connection once its answers are written, which a client that does not read prevents. */
    private static void abort(NettyServerCnxn connection, ChannelHandlerContext context) {
        connection.close(DisconnectReason.CONNECTION_CLOSE_FORCED);
        ChannelHandlerContext belowTls = context.pipeline().firstContext(); // null once the connection has ended
        if (belowTls != null) {
            Future<?> _ = belowTls.close();
        }
    }

    private static void drop(Object answer, ChannelPromise promise) {
        ReferenceCountUtil.release(answer);
        promise.tryFailure(new ClosedChannelException());
    }

    /** Empty once the connection has ended. */
    static Optional<HoldableConnection> holdable(NettyServerCnxn connection) {
        return Optional.ofNullable(connection.getChannel().attr(OWN).get()).map(OpenConnection::holdable);
    }

    private static void expire(NettyServerCnxn connection) {
        if (connection.getSessionId() == 0) {
            ServerMetrics.getMetrics().SESSIONLESS_CONNECTIONS_EXPIRED.add(1);
            connection.close(DisconnectReason.CONNECTION_EXPIRED);
        }
    }

    /**
     * A connection within the limits.
     *
     * @param deadline closes it if it has no session by then
     * @param requests the bytes of requests that have not arrived completely
     * @param share the memory that these bytes take
     * @param answers the memory of its unread answers
     * @param holdable keeps its requests and answers during an election
     */
    private record OpenConnection(
            NettyServerCnxn connection,
            Future<?> deadline,
            RequestAssembler requests,
            PartialRequestBudget.Share share,
            UnreadAnswerBudget.Share answers,
            HoldableConnection holdable) {

        /** The requests that have arrived completely by now. */
        ByteBuf read(ByteBuf bytes) {
            ByteBuf whole = requests.take(bytes);
            if (whole.isReadable()) {
                share.holds(0); // the request before has arrived
            }
            share.holds(requests.held());
            return whole;
        }

        private boolean isInSession() {
            return connection.getSessionId() != 0;
        }

        /** Whether no ZooKeeper client sends these bytes. Leaves them as they are. */
        boolean isMalformed(ByteBuf whole) {
            if (MalformedInput.isLength(requests.impossibleLength(), isInSession())) {
                return true;
            }
            boolean isFirst =
                    !isInSession() && whole.readableBytes() > Integer.BYTES && requests.impossibleLength() == 0;
            return isFirst && MalformedInput.isMessage(first(whole), false);
        }

        private static ByteBuffer first(ByteBuf whole) {
            return whole.nioBuffer(whole.readerIndex() + Integer.BYTES, whole.getInt(whole.readerIndex()));
        }

        /** Whether the client has closed it in the middle of the message that begins a session. */
        boolean endsMidway() {
            return !isInSession() && requests.isMidway();
        }

        /**
         * Frees the memory now, because ZooKeeper keeps references to closed connections, as in its log of committed
         * requests.
         */
        void end() {
            share.end();
            requests.drop();
        }
    }

    /** Runs in the thread that answers, which can be faster than the one that encrypts. */
    private static final class AnswerCounter extends ChannelOutboundHandlerAdapter {

        private final UnreadAnswerBudget.Share answers;
        private final HoldableConnection holdable;

        AnswerCounter(UnreadAnswerBudget.Share answers, HoldableConnection holdable) {
            this.answers = answers;
            this.holdable = holdable;
        }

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
                    || !holdable.keepsOutput(answer.getInt(answer.readerIndex() + XID_AT), later)) {
                Future<?> _ = context.write(message, counted);
            }
        }
    }

    /** Closes connections from blocked addresses before anything is created for them, such as a TLS engine. */
    private final class BlockedAddressHandler extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) throws Exception {
            if (accepted instanceof Channel client && isRefused(client)) {
                ServerMetrics.getMetrics().CONNECTION_REJECTED.add(1);
                client.unsafe().closeForcibly();
                return;
            }
            super.channelRead(context, accepted);
        }

        /** A client that has closed the connection already may have no address any more. */
        private boolean isRefused(Channel client) {
            SocketAddress from = client.remoteAddress();
            SocketAddress to = client.localAddress();
            return from == null || to == null || blocked.refuses(from, to);
        }
    }

    @Sharable
    private final class ClientHandler extends CnxnChannelHandler {

        /** Called once the TLS handler is in place, and before the client's first byte is read. */
        @Override
        public void handlerAdded(ChannelHandlerContext context) throws Exception {
            super.handlerAdded(context);
            if (context.pipeline().get(SslHandler.class) != null) {
                context.pipeline().replace(SslHandler.class, TLS, new SslHandler(ClientEngine.create()));
                context.pipeline()
                        .addAfter(TLS, null, new FlushConsolidationHandler(DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
            }
        }

        @Override
        public void channelActive(ChannelHandlerContext context) throws Exception {
            all.incrementAndGet();
            if (isTooMany(byAddress.merge(address(context), 1, Integer::sum))) {
                ServerMetrics.getMetrics().CONNECTION_REJECTED.add(1);
                Future<?> _ = context.channel().close();
                return;
            }
            super.channelActive(context);
            NettyServerCnxn connection = context.channel().attr(ZOOKEEPERS).get();
            if (connection != null) {
                UnreadAnswerBudget.Share answers = unread.of(address(context), () -> abort(connection, context));
                Future<?> _ = context.channel().closeFuture().addListener(_ -> answers.end());
                HoldableConnection holdable = new HoldableConnection(connection);
                context.pipeline().addLast(ImmediateEventExecutor.INSTANCE, new AnswerCounter(answers, holdable));
                Future<?> deadline = context.executor()
                        .schedule(() -> expire(connection), sessionless.toNanos(), TimeUnit.NANOSECONDS);
                PartialRequestBudget.Share share =
                        held.of(address(context), () -> connection.close(DisconnectReason.CONNECTION_CLOSE_FORCED));
                context.channel()
                        .attr(OWN)
                        .set(new OpenConnection(
                                connection,
                                deadline,
                                new RequestAssembler(BinaryInputArchive.maxBuffer),
                                share,
                                answers,
                                holdable));
            }
        }

        /** Called once for each connection that became active. */
        @Override
        public void channelInactive(ChannelHandlerContext context) throws Exception {
            all.decrementAndGet();
            byAddress.computeIfPresent(address(context), (address, count) -> count == 1 ? null : count - 1);
            OpenConnection open = context.channel().attr(OWN).getAndSet(null);
            if (open == null) {
                super.channelInactive(context);
                return;
            }
            open.deadline().cancel(false);
            open.end();
            DisconnectReason before = open.connection().disconnectReason;
            super.channelInactive(context); // says "disconnected" of each
            DisconnectReason reason = before == DisconnectReason.UNKNOWN ? open.connection().disconnectReason : before;
            ended.inc(ClosedConnections.key(reason));
            if (before == DisconnectReason.UNKNOWN && open.endsMidway()) {
                blocked.malformed(context.channel().remoteAddress());
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
            if (event instanceof SslHandshakeCompletionEvent && hasFailedByMalformedInput(context)) {
                blocked.malformed(context.channel().remoteAddress());
            }
            super.userEventTriggered(context, event);
        }

        /**
         * Not where the client closed the connection or the handshake took too long, as happens on a busy member; nor
         * where the event comes from the TLS handler that was replaced.
         */
        private static boolean hasFailedByMalformedInput(ChannelHandlerContext context) {
            SslHandler handler = context.pipeline().get(SslHandler.class);
            return handler != null
                    && handler.handshakeFuture().cause() instanceof SSLException failure
                    && !(failure instanceof SslHandshakeTimeoutException);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
            OpenConnection open = context.channel().attr(OWN).get();
            if (open == null || !(message instanceof ByteBuf bytes)) {
                super.channelRead(context, message);
                return;
            }
            ByteBuf whole = open.read(bytes);
            if (open.isMalformed(whole)) {
                blocked.malformed(context.channel().remoteAddress());
            }
            if (whole.isReadable()) {
                super.channelRead(context, whole); // which releases it
            } else {
                whole.release();
            }
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
            OpenConnection open = context.channel().attr(OWN).get();
            if (open != null && open.answers().hasEnded()) {
                drop(message, promise); // it waited for this thread, and counts no more
                return;
            }
            if (message instanceof ByteBuf answer && answer.readableBytes() >= ERROR_AT + Integer.BYTES) {
                failedLogins.look(answer.getInt(answer.readerIndex() + ERROR_AT));
            }
            super.write(context, message, promise);
        }

        private static InetAddress address(ChannelHandlerContext context) {
            return ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
        }
    }
}
