package io.arkeeper.member.server;

import io.arkeeper.core.Failover;
import io.arkeeper.member.server.admission.ForeignEnsembles;
import io.arkeeper.member.server.admission.QuorumSecurity;
import io.arkeeper.member.server.adoption.Adoption;
import io.arkeeper.member.server.election.VoteGuard;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.server.store.VolumeKeeper;
import io.arkeeper.member.storage.NotApplied;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Everything that an {@link EmbeddedServer} is started with.
 *
 * @param zooCfg the configuration file, see {@link io.arkeeper.core.ZooCfg}
 * @param clients where clients connect
 * @param bindAddress the one address that the quorum listens on; empty listens on all
 * @param metrics takes ZooKeeper's metrics
 * @param foreign recognises members of other ensembles, which neither follow nor vote here
 * @param votes decides which votes of an election count
 * @param security how the server connects to the other members
 * @param failover what the server does about a lost leader
 * @param context of this process, once the server runs
 * @param maxStoredBytes the largest tree that the volumes can hold, as an uncompressed snapshot; it must not block
 * @param volume keeps snapshots and logs within the volumes
 * @param adoption present if the member takes over an old ensemble, or has done so
 * @param isLogArchived whether a reader archives the transaction log. The server then leaves the hourly purge to it, which
 *     knows what is archived, and as leader it names the client of each change in the log
 * @param applyFailed is told if the running server fails to apply a transaction, and must end the process
 */
public record ServerOptions(
        Path zooCfg,
        InetSocketAddress clients,
        Optional<InetAddress> bindAddress,
        MetricsOptions metrics,
        ForeignEnsembles foreign,
        VoteGuard votes,
        QuorumSecurity security,
        Failover failover,
        ProcessContext context,
        LongSupplier maxStoredBytes,
        VolumeKeeper volume,
        Optional<Adoption> adoption,
        boolean isLogArchived,
        Consumer<NotApplied> applyFailed) {}
