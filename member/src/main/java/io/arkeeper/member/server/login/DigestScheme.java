package io.arkeeper.member.server.login;

import io.arkeeper.core.auth.DigestIds;
import org.apache.zookeeper.server.auth.AuthenticationProvider;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.apache.zookeeper.server.auth.ProviderRegistry;

/**
 * ZooKeeper's scheme {@code digest}, except that a login without a colon has no user's name in the audit log and in
 * {@code whoami}. ZooKeeper creates it by the name of its class.
 */
public final class DigestScheme extends DigestAuthenticationProvider {

    /** Call it after ZooKeeper has registered its schemes. One that is disabled or replaced stays so. */
    public static void install() {
        AuthenticationProvider present = ProviderRegistry.getProvider("digest");
        if (present != null && present.getClass() == DigestAuthenticationProvider.class) {
            String key = ProviderRegistry.AUTHPROVIDER_PROPERTY_PREFIX + "arkeeperDigest";
            System.setProperty(key, DigestScheme.class.getName());
            ProviderRegistry.addOrUpdateProvider(key);
        }
    }

    @Override
    public String getUserName(String id) {
        return DigestIds.user(id);
    }
}
