package io.arkeeper.member.server.peer;

import io.arkeeper.core.Failover;
import io.arkeeper.member.activity.Inbox;
import io.arkeeper.member.server.admission.ForeignEnsembles;
import io.arkeeper.member.server.admission.QuorumSecurity;
import io.arkeeper.member.server.election.VoteGuard;
import io.arkeeper.member.server.growth.GrowthLimits;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.server.store.ServerFailures;
import io.arkeeper.member.server.store.VolumeKeeper;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * All that a quorum peer needs beside {@code zoo.cfg}.
 *
 * @param bindAddress the one address to listen on; empty listens on all
 * @param votes decides which votes of an election count
 * @param recordsClients whether the log names the clients of changes while this peer leads
 * @param inbox takes the requests that its servers answer, and the sessions that end
 * @param failures is told when the server must not continue
 * @param stopped whether the peer was asked to stop while it started
 */
public record PeerOptions(
        Optional<InetAddress> bindAddress,
        ForeignEnsembles foreign,
        VoteGuard votes,
        QuorumSecurity security,
        Failover failover,
        ProcessContext context,
        GrowthLimits growth,
        VolumeKeeper volume,
        boolean recordsClients,
        Inbox inbox,
        ServerFailures failures,
        BooleanSupplier stopped) {

    /** Whether requests and elections take ZooKeeper's own path. */
    public boolean isStock() {
        return context.stockZooKeeper();
    }
}
