package io.arkeeper.member.server.login;

import io.arkeeper.member.common.Loopback;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.superuser.SuperuserSession;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.auth.AuthenticationProvider;

/**
 * The authentication scheme of the superuser: the member itself, with the password of its process, and an administrator
 * with a ticket that was issued inside the pod.
 *
 * <p>ZooKeeper creates it by the name of its class.
 */
public final class SuperuserScheme implements AuthenticationProvider {

    public static final String NAME = "super";

    public static boolean hasAuthenticated(ServerCnxn connection) {
        return connection.getAuthInfo().stream().anyMatch(id -> id.getScheme().equals(NAME));
    }

    @Override
    public String getScheme() {
        return NAME;
    }

    @Override
    public Code handleAuthentication(ServerCnxn connection, byte[] ticket) {
        if (Superuser.isKnownBy(ticket)) {
            connection.addAuthInfo(new Id(NAME, ""));
            return Code.OK;
        }
        InetSocketAddress from = connection.getRemoteSocketAddress();
        boolean inside =
                connection instanceof AuditedConnection && from != null && Loopback.isInsidePod(from.getAddress());
        Optional<SuperuserSession> session = ProcessContext.current()
                .superusers()
                .begin(
                        ticket,
                        connection.getSessionId(),
                        from == null ? "nowhere" : from.getAddress().getHostAddress(),
                        inside);
        if (session.isEmpty() || !(connection instanceof AuditedConnection audited)) {
            return Code.AUTHFAILED;
        }
        audited.becomes(session.get());
        connection.addAuthInfo(new Id(NAME, session.get().caller()));
        return Code.OK;
    }

    @Override
    public boolean matches(String id, String aclExpression) {
        return false;
    }

    /** So that {@code auth} in an ACL does not stand for the superuser: no other client could read such a node. */
    @Override
    public boolean isAuthenticated() {
        return false;
    }

    /** So that no ACL names it. */
    @Override
    public boolean isValid(String id) {
        return false;
    }

    /** In ZooKeeper's audit log. */
    @Override
    public String getUserName(String id) {
        return id.isEmpty() ? NAME : NAME + ":" + id;
    }
}
