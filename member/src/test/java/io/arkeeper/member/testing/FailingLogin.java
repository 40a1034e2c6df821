package io.arkeeper.member.testing;

import io.netty.util.internal.ThreadExecutorMap;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.server.NettyServerCnxn;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.auth.IPAuthenticationProvider;

/** Plants a bug in a member's ZooKeeper: a login with the scheme {@value #SCHEME} ends the thread that has read it. */
public final class FailingLogin extends IPAuthenticationProvider {

    public static final String SCHEME = "failing";

    /** The line of {@code member.properties}. */
    public static final String PROPERTY = "zooCfg.authProvider.failing=%s\n".formatted(FailingLogin.class.getName());

    @Override
    public String getScheme() {
        return SCHEME;
    }

    /** Netty survives an {@link Error} of a handler, but not one of its own code. */
    @Override
    public KeeperException.Code handleAuthentication(ServerCnxn connection, byte[] login) {
        if (connection instanceof NettyServerCnxn) {
            var _ = ThreadExecutorMap.currentExecutor().shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
        throw new AssertionError("planted");
    }
}
