package io.arkeeper.testing;

import java.io.IOException;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.auth.DigestLoginModule;

/** Clients that log in by SASL. */
public final class UserClients {

    private UserClients() {}

    public static ZooKeeper open(String servers, String user, String password) throws IOException {
        return open(servers, new ZKClientConfig(), user, password);
    }

    /** @param config what else the client is to do */
    public static ZooKeeper open(String servers, ZKClientConfig config, String user, String password)
            throws IOException {
        String login = "client-" + user;
        AppConfigurationEntry[] entries = {
            new AppConfigurationEntry(
                    DigestLoginModule.class.getName(),
                    LoginModuleControlFlag.REQUIRED,
                    Map.of("username", user, "password", password))
        };
        Configuration others = Configuration.getConfiguration(); // A member in this process keeps its own logins.
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return name.equals(login) ? entries : others.getAppConfigurationEntry(name);
            }
        });
        config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, login);
        config.setProperty("zookeeper.fips-mode", "false"); // Otherwise the client refuses DIGEST-MD5.
        return new ZooKeeper(servers, 10_000, event -> {}, config);
    }

    /** The result of a client's first request. */
    public static Code outcome(ZooKeeper zk) throws InterruptedException {
        try {
            for (int attempt = 0; ; attempt++) {
                try {
                    zk.exists("/", false);
                    return Code.OK;
                } catch (KeeperException.ConnectionLossException e) {
                    if (attempt == 20) {
                        return e.code();
                    }
                }
            }
        } catch (KeeperException e) {
            return e.code();
        }
    }
}
