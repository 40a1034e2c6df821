package org.apache.zookeeper.server;

import io.arkeeper.member.server.clients.RefusingPort;
import io.arkeeper.member.server.clients.StatClients;
import io.arkeeper.member.server.clients.TlsConnection;
import io.arkeeper.member.server.clients.TlsPort;
import io.arkeeper.member.server.login.ClientLogin;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.Login;

/**
 * Puts the member's {@link TlsPort} into ZooKeeper's TLS port for clients. ZooKeeper creates the instance by the name of this
 * class.
 */
public final class TlsConnections extends NettyServerCnxnFactory implements RefusingPort {

    private final TlsPort port = new TlsPort(this);
    private volatile int perAddress;

    public TlsConnections() {
        channelHandler = new ClientHandler();
    }

    /** Only the {@link TlsPort} applies the limit for an address, because ZooKeeper would apply it to a sidecar's too. */
    @Override
    public void configure(InetSocketAddress address, int maxClientCnxns, int backlog, boolean secure)
            throws IOException {
        perAddress = maxClientCnxns;
        super.configure(address, 0, backlog, secure);
    }

    @Override
    public int getMaxClientCnxnsPerHost() {
        return perAddress;
    }

    @Override
    public void setMaxClientCnxnsPerHost(int max) {
        perAddress = max;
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
        port.listens(getParentChannel());
    }

    @Override
    public void reconfigure(InetSocketAddress other) {
        super.reconfigure(other);
        port.listens(getParentChannel());
    }

    @Override
    public void refuseClients(boolean refuses) {
        port.refuseClients(refuses);
    }

    @Override
    protected boolean limitTotalNumberOfCnxns() {
        return super.limitTotalNumberOfCnxns() || port.isFull();
    }

    @Override
    public Iterable<ServerCnxn> getConnections() {
        return StatClients.areHiddenFrom(StatClients.CALLERS.getCallerClass()) ? List.of() : super.getConnections();
    }

    @Sharable
    private final class ClientHandler extends CnxnChannelHandler {

        /** Called once the TLS handler is in place, and before the client's first byte is read. */
        @Override
        public void handlerAdded(ChannelHandlerContext context) throws Exception {
            super.handlerAdded(context);
            port.prepare(context.pipeline());
        }

        @Override
        public void channelActive(ChannelHandlerContext context) throws Exception {
            if (port.admits(context.channel())) {
                super.channelActive(context);
                port.opened(context);
            }
        }

        /** Called once for each connection that became active. */
        @Override
        public void channelInactive(ChannelHandlerContext context) throws Exception {
            port.closed(context.channel());
            super.channelInactive(context);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
            port.notice(context.channel(), event);
            super.userEventTriggered(context, event);
            TlsConnection.of(context.channel()).ifPresent(TlsConnection::staysPaused);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
            Optional<TlsConnection> open = TlsConnection.of(context.channel());
            if (open.isEmpty() || !(message instanceof ByteBuf bytes)) {
                super.channelRead(context, message);
                return;
            }
            ByteBuf whole = open.get().read(bytes);
            if (whole.isReadable()) {
                super.channelRead(context, whole); // which releases it
            } else {
                whole.release();
            }
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
            if (TlsConnection.of(context.channel())
                    .map(open -> open.sends(message, promise))
                    .orElse(true)) {
                super.write(context, message, promise);
            }
        }
    }
}
