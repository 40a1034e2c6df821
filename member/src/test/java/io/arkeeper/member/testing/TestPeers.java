package io.arkeeper.member.testing;

import io.arkeeper.core.Failover;
import io.arkeeper.core.Limits;
import io.arkeeper.member.activity.Inbox;
import io.arkeeper.member.auth.Logins;
import io.arkeeper.member.server.admission.ForeignEnsembles;
import io.arkeeper.member.server.admission.QuorumSecurity;
import io.arkeeper.member.server.peer.PeerOptions;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.superuser.SuperuserSessions;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Predicate;

/** Options for a quorum peer without a member around it. */
public final class TestPeers {

    private TestPeers() {}

    public static PeerOptions options(ForeignEnsembles foreign) {
        return options(foreign, _ -> false);
    }

    public static PeerOptions options(ForeignEnsembles foreign, Predicate<InetAddress> fenced) {
        SuperuserSessions superusers = new SuperuserSessions("test", System::nanoTime, new SecureRandom(), _ -> {});
        return new PeerOptions(
                Optional.empty(),
                foreign,
                QuorumSecurity.PLAINTEXT,
                Failover.DEFAULT,
                new ProcessContext(Optional.empty(), Logins.NONE, superusers, Limits.DEFAULT, fenced, false),
                false,
                new Inbox(() -> {}),
                new NoServerFailures(),
                () -> false);
    }
}
