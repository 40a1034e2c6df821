package io.arkeeper.member.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.EnsembleConfig;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * A member's database that shows clients {@code /zookeeper/config} without client addresses.
 *
 * <p>Curator connects to the addresses it reads there, in place of those it was given. The members cannot know
 * addresses that all clients reach: with TLS the port is another one, and outside the cluster so is the name. Curator
 * ignores server lines without a client address. What the members store and send each other is unchanged.
 */
public class DatabaseForClients extends DigestCheckedDatabase {

    public DatabaseForClients(FileTxnSnapLog files) {
        super(files);
    }

    /** Called for clients only: ZooKeeper itself reads nodes, not data. */
    @Override
    public byte[] getData(String path, Stat stat, Watcher watcher) throws NoNodeException {
        byte[] data = super.getData(path, stat, watcher);
        if (!path.equals(ZooDefs.CONFIG_NODE) || data == null) {
            return data;
        }
        byte[] shown =
                EnsembleConfig.withoutClientAddresses(new String(data, UTF_8)).getBytes(UTF_8);
        stat.setDataLength(shown.length);
        return shown;
    }
}
