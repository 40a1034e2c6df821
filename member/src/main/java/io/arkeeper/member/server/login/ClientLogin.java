package io.arkeeper.member.server.login;

import io.arkeeper.core.auth.Passwords;
import io.arkeeper.member.auth.Logins;
import io.arkeeper.member.auth.Reloadable;
import io.arkeeper.member.auth.ServiceKeys;
import io.arkeeper.member.server.process.KeytabLogin;
import io.arkeeper.member.server.process.LoginConfiguration;
import io.arkeeper.member.server.process.ProcessContext;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.LoginException;
import javax.security.sasl.AuthorizeCallback;
import org.apache.zookeeper.Login;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.server.auth.SaslServerCallbackHandler;

/**
 * The SASL login of the client ports. ZooKeeper reads the users once at the start; here each connection is checked
 * against the newest passwords and keys.
 */
public final class ClientLogin {

    private static final String SUPERUSER = "super";

    private ClientLogin() {}

    /**
     * Empty if the member has neither users nor Kerberos; ZooKeeper's own login applies then.
     *
     * @throws IOException if the login fails
     */
    public static Optional<Login> open() throws IOException {
        Logins logins = ProcessContext.current().logins();
        if (logins.users().isEmpty() && logins.kerberos().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Own(logins));
        } catch (LoginException e) {
            throw new IOException("the client port cannot log in (%s)".formatted(e.getMessage()), e);
        }
    }

    private static Supplier<CallbackHandler> handlers(Logins logins) {
        return () -> new NoSuperuserCallback(new SaslServerCallbackHandler(logins.users()
                .map(Reloadable::get)
                .map(Passwords::byUser)
                .map(Map::copyOf)
                .orElseGet(Map::of)));
    }

    private static final class Own extends Login {

        private final Optional<Reloadable<ServiceKeys>> keys;

        Own(Logins logins) throws LoginException {
            super(LoginConfiguration.SERVER, handlers(logins), new ZKConfig());
            this.keys = logins.kerberos();
        }

        /** Called for each connection. */
        @Override
        public CallbackHandler newCallbackHandler() {
            if (keys != null) { // not called by the constructor
                keys.ifPresent(newest -> KeytabLogin.renew(getSubject(), newest.get()));
            }
            return super.newCallbackHandler();
        }
    }

    /** Refuses the name {@code super}, which ZooKeeper authorizes for everything. */
    private record NoSuperuserCallback(SaslServerCallbackHandler zooKeepers) implements CallbackHandler {

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            zooKeepers.handle(callbacks);
            for (Callback callback : callbacks) {
                if (callback instanceof AuthorizeCallback authorize && SUPERUSER.equals(authorize.getAuthorizedID())) {
                    authorize.setAuthorized(false);
                }
            }
        }
    }
}
