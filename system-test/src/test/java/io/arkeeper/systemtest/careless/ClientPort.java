package io.arkeeper.systemtest.careless;

import io.arkeeper.testing.ClientFiles;
import io.arkeeper.testing.SessionSocket;
import java.io.IOException;
import java.util.Optional;
import javax.net.SocketFactory;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.ZKConfig;

/** The port at which clients reach one member, with TLS if they have files for it. */
public record ClientPort(String address, Optional<ClientFiles> tls) {

    static final int SESSION_MILLIS = 30_000;

    private static final int READABLE_BYTES = 256 << 20; // for the longest lists

    String connectString() {
        return address + ":" + port();
    }

    private int port() {
        return tls.isPresent() ? 2281 : 2181;
    }

    ZKClientConfig config() {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKConfig.JUTE_MAXBUFFER, Integer.toString(READABLE_BYTES));
        tls.ifPresent(files -> files.properties().forEach(config::setProperty));
        return config;
    }

    public ZooKeeper connect() throws IOException {
        return new ZooKeeper(connectString(), SESSION_MILLIS, _ -> {}, config());
    }

    SocketFactory sockets() throws IOException {
        try (ClientX509Util certificates = new ClientX509Util()) {
            return tls.isPresent()
                    ? certificates.createSSLContext(config()).getSocketFactory()
                    : SocketFactory.getDefault();
        } catch (X509Exception e) {
            throw new IOException(e);
        }
    }

    SessionSocket session(SocketFactory sockets) throws IOException {
        return new SessionSocket(sockets.createSocket(address, port()));
    }
}
