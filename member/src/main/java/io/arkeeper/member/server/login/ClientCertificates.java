package io.arkeeper.member.server.login;

import io.arkeeper.member.server.process.ProcessContext;
import javax.net.ssl.X509KeyManager;
import org.apache.zookeeper.server.auth.X509AuthenticationProvider;

/**
 * Authenticates clients by their certificates. ZooKeeper creates it by the name of its class, which is in {@code
 * zoo.cfg}, and asks it again for each connection.
 */
public final class ClientCertificates extends X509AuthenticationProvider {

    public ClientCertificates() {
        super(
                ProcessContext.current().requireTls().trust(),
                ProcessContext.current().requireTls().keys());
    }

    @Override
    public X509KeyManager getKeyManager() {
        return ProcessContext.current().requireTls().keys();
    }
}
