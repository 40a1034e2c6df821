package io.arkeeper.member.server.clients;

import static io.netty.handler.flush.FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES;

import io.arkeeper.member.common.Loopback;
import io.arkeeper.member.server.login.ClientEngine;
import io.arkeeper.member.server.process.ProcessContext;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.server.NettyServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ServerMetrics;

/**
 * Admits clients' TLS connections within the same limits as plaintext ones. It differs from ZooKeeper's port in these points:
 *
 * <ul>
 *   <li>A connection counts towards the limits as soon as it is open. ZooKeeper counts it after the TLS handshake, so one
 *       address can open any number.
 *   <li>Addresses that send malformed messages can be blocked.
 *   <li>Connections share one TLS context as long as the certificates are the same, so clients can resume TLS sessions.
 *       ZooKeeper creates a context for each connection.
 *   <li>Answers that are ready together share TLS records and a system call. ZooKeeper flushes each.
 * </ul>
 *
 * <p><b>Invariant.</b> Each call of {@link #admits} is followed by one of {@link #closed}, whatever it has returned.
 */
public final class TlsPort {

    private static final AttributeKey<NettyServerCnxn> ZOOKEEPERS = AttributeKey.valueOf("NettyServerCnxn");
    private static final String TLS = "ssl"; // ZooKeeper's name of the handler

    private final ServerCnxnFactory limits;
    private final ClientGuards guards = new ClientGuards();
    private final Map<InetAddress, Integer> byAddress = new ConcurrentHashMap<>();
    private final AtomicInteger all = new AtomicInteger();

    public TlsPort(ServerCnxnFactory limits) {
        this.limits = limits;
    }

    /** @param listening ZooKeeper's channel that accepts connections */
    public void listens(Channel listening) {
        if (listening.pipeline().get(BlockedAddressHandler.class) == null) {
            listening.pipeline().addFirst(new BlockedAddressHandler());
        }
    }

    public void prepare(ChannelPipeline pipeline) {
        if (pipeline.get(SslHandler.class) != null) {
            pipeline.replace(SslHandler.class, TLS, new SslHandler(ClientEngine.create()));
            if (!ProcessContext.current().stockZooKeeper()) {
                pipeline.addAfter(TLS, null, new FlushConsolidationHandler(DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
            }
        }
    }

    /** Counts the connection, and closes it if its address has too many and is not a sidecar's. */
    public boolean admits(Channel client) {
        all.incrementAndGet();
        int fromAddress = byAddress.merge(TlsConnection.address(client), 1, Integer::sum);
        int max = limits.getMaxClientCnxnsPerHost();
        if (max > 0 && fromAddress > max && !isOfSidecar(client)) {
            ServerMetrics.getMetrics().CONNECTION_REJECTED.add(1);
            Future<?> _ = client.close();
            return false;
        }
        return true;
    }

    private static boolean isOfSidecar(Channel client) {
        return client.localAddress() instanceof InetSocketAddress own
                && Loopback.isOfSidecar(TlsConnection.address(client), own.getAddress());
    }

    /** See {@link RefusingPort}. The superuser never connects with TLS. */
    public void refuseClients(boolean refuses) {
        guards.refusesClients = refuses;
        if (refuses) {
            limits.closeAll(RefusingPort.REFUSED);
        }
    }

    public boolean isFull() {
        return limits.getMaxCnxns() > 0 && all.get() > limits.getMaxCnxns();
    }

    /** ZooKeeper has seen the connection, and may have refused it. */
    public void opened(ChannelHandlerContext context) {
        NettyServerCnxn connection = context.channel().attr(ZOOKEEPERS).get();
        if (connection != null) {
            TlsConnection.attach(connection, context, guards);
        }
    }

    /** Call it before ZooKeeper sees the end, which replaces the reason. */
    public void closed(Channel client) {
        all.decrementAndGet();
        byAddress.computeIfPresent(TlsConnection.address(client), (_, count) -> count == 1 ? null : count - 1);
        TlsConnection.of(client).ifPresent(TlsConnection::end);
    }

    /**
     * A handshake that fails counts as malformed input. That does not hold where the client closed the connection or the
     * handshake took too long, as happens on a busy member; nor where the event comes from the TLS handler that was replaced.
     */
    public void notice(Channel client, Object event) {
        SslHandler handler = client.pipeline().get(SslHandler.class);
        if (event instanceof SslHandshakeCompletionEvent
                && handler != null
                && handler.handshakeFuture().cause() instanceof SSLException failure
                && !(failure instanceof SslHandshakeTimeoutException)) {
            guards.blocked.malformed(client.remoteAddress());
            ProcessContext.current()
                    .requireTls()
                    .refusedClients()
                    .handshakeFailed(TlsConnection.address(client).getHostAddress(), failure);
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
            return from == null || to == null || guards.blocked.refuses(from, to);
        }
    }
}
