package io.arkeeper.member.server.clients;

import io.arkeeper.member.server.limits.ClientAnswerMemory;
import io.arkeeper.member.server.limits.ClientRequestMemory;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.server.requests.BlockedClients;
import io.arkeeper.member.server.stats.ClosedConnections;
import io.arkeeper.member.server.stats.FailedLogins;
import org.apache.zookeeper.metrics.CounterSet;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;

/** The limits and counters that the plaintext port and the TLS port have alike. */
final class ClientGuards {

    final ClientRequestMemory requests = new ClientRequestMemory(
            ProcessContext.current().heap(), ProcessContext.current().overloads());
    final ClientAnswerMemory answers = new ClientAnswerMemory(
            ProcessContext.current().heap(), ProcessContext.current().overloads());
    final OversizedRequests oversized =
            new OversizedRequests(ProcessContext.current().overloads());
    final BlockedClients blocked = new BlockedClients();
    final FailedLogins failedLogins = new FailedLogins();
    private final CounterSet closed = ClosedConnections.counter();

    volatile boolean refusesClients; // see RefusingPort

    void closed(DisconnectReason reason) {
        closed.inc(ClosedConnections.key(reason));
    }
}
