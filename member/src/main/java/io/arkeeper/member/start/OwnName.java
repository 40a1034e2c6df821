package io.arkeeper.member.start;

import io.arkeeper.core.Verdict;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;

/**
 * Waits until the member's own name resolves to the address it listens on.
 *
 * <p>Only the own name is waited for. Waiting for peers' names would let one pod that cannot be scheduled block the
 * restart of all others; starting before the own name resolves leaves a leader that cannot commit (ZOOKEEPER-4708).
 * The bind address or the pod's {@code /etc/hosts} answers at once, so a member waits only if its name is not the one
 * that Kubernetes gave the pod, as with a wrong {@code clusterDomain}, or if the pod uses the node's network.
 */
public final class OwnName {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private OwnName() {}

    /** Returns true once the name resolves, and false if the member is stopped before. */
    public static boolean await(MemberContext context) {
        String host = context.settings().topology().host(context.self().id());
        while (!context.stop().isGiven()) {
            Verdict verdict = resolves(host, context.settings().bindAddress());
            if (verdict.yes()) {
                return true;
            }
            context.status().enter(MemberState.WAITING_FOR_NAME, verdict.reason());
            context.stop().pause(POLL_INTERVAL);
        }
        return false;
    }

    private static Verdict resolves(String host, Optional<String> bindAddress) {
        try {
            InetAddress found = InetAddress.getByName(host);
            String address = found.getHostAddress();
            if (bindAddress.isPresent()
                    && !InetAddress.ofLiteral(bindAddress.get()).equals(found)) {
                return Verdict.no(
                        "its own name %s resolves to %s, expected %s; waiting for the name server to be updated"
                                .formatted(host, address, bindAddress.get()));
            }
            return Verdict.yes(host + " is " + address);
        } catch (UnknownHostException e) {
            return Verdict.no("its own name %s does not resolve; waiting for the headless Service and the name server"
                    .formatted(host));
        }
    }
}
