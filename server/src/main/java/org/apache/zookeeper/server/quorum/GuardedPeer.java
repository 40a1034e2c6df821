package org.apache.zookeeper.server.quorum;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.election.Progress;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.server.election.ServerNames;
import io.arkeeper.member.server.hold.PlainTerm;
import io.arkeeper.member.server.hold.Term;
import io.arkeeper.member.server.peer.MemberDatabase;
import io.arkeeper.member.server.peer.PeerOptions;
import io.arkeeper.member.server.peer.PeerParts;
import io.arkeeper.member.server.peer.SnapshotFromMemory;
import io.arkeeper.member.server.store.GuardedTxnSnapLog;
import io.arkeeper.member.server.store.StaticConfig;
import io.arkeeper.member.server.term.TermState.Serving;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.flexible.QuorumVerifier;

/**
 * Puts the member's {@link PeerParts} into ZooKeeper's quorum peer: wherever ZooKeeper creates a port, a database, an election,
 * a leader or a learner, it gets the member's. Its overrides alone write the state of the term.
 */
public class GuardedPeer extends QuorumPeer {

    final PeerParts parts;
    private final Object epochLock = new Object();
    private volatile Optional<StaticConfig> staticConfig = Optional.empty();
    private volatile boolean makingLeader;
    private boolean hasElected; // guarded by this
    private volatile Optional<GuardedVotes> votes = Optional.empty();

    @SuppressWarnings("this-escape") // the parts only keep the reference
    public GuardedPeer(PeerOptions options) throws SaslException {
        parts = PeerParts.of(this, options);
    }

    public final PeerParts parts() {
        return parts;
    }

    /** Empty before {@code zoo.cfg} is applied. */
    public final Optional<MemberDatabase> database() {
        return Optional.ofNullable((MemberDatabase) getZkDb());
    }

    /** The one answer to "does it serve?". A server that has lost a critical thread no longer runs, before its term ends. */
    public final Optional<ZooKeeperServer> servingServer() {
        return parts.term().serving().map(serving -> serving.term().server()).filter(ZooKeeperServer::isRunning);
    }

    /** Whether its term has ended, and it waits for its disk. ZooKeeper's state still says that it leads or follows then. */
    public final boolean awaitsItsDisk() {
        return parts.term().awaitsDisk(parts.rules().logWrite());
    }

    /** See {@link ElectionPort#callAgain}. */
    public void callAgain(long sid) {
        if (getQuorumCnxManager() instanceof ElectionPort port) {
            port.callAgain(sid);
        }
    }

    /** ZooKeeper calls this once in its constructor, when there are no parts yet, and again when logins are configured. */
    @Override
    public void initialize() throws SaslException {
        super.initialize();
        if (parts != null) {
            authServer = parts.admission()
                    .counted(authServer, () -> getElectionAddress().getOne().getPort());
        }
    }

    @Override
    public synchronized void start() {
        super.start();
        if (parts.options().stopped().getAsBoolean()) {
            shutdown();
        }
    }

    @Override
    public void setTxnFactory(FileTxnSnapLog files) {
        super.setTxnFactory(GuardedTxnSnapLog.inPlaceOf(
                files, parts.options().failures()::writeFailed, parts.options().volume()));
    }

    @Override
    public void setZKDatabase(ZKDatabase database) {
        super.setZKDatabase(new MemberDatabase(getTxnFactory(), parts));
    }

    /** A leader sends its snapshot to a learner that has nothing. An election still gets the true zxid. */
    @Override
    public long getLastLoggedZxid() {
        boolean learns = getPeerState() == ServerState.FOLLOWING || getPeerState() == ServerState.OBSERVING;
        return learns && database().filter(MemberDatabase::needsCopy).isPresent() ? 0 : super.getLastLoggedZxid();
    }

    @Override
    protected synchronized void setConfigFileName(String name) {
        super.setConfigFileName(name);
        staticConfig = Optional.ofNullable(name).map(Path::of).map(StaticConfig::of);
    }

    @Override
    public QuorumVerifier setQuorumVerifier(QuorumVerifier next, boolean writeToDisk) {
        synchronized (QV_LOCK) {
            if (writeToDisk) {
                staticConfig.ifPresent(StaticConfig::restoreEscapes);
            }
            QuorumVerifier before = super.setQuorumVerifier(next, writeToDisk);
            noteVoters();
            if (writeToDisk) {
                staticConfig.ifPresent(StaticConfig::forceFolder);
            }
            return before;
        }
    }

    @Override
    public void setLastSeenQuorumVerifier(QuorumVerifier next, boolean writeToDisk) {
        super.setLastSeenQuorumVerifier(next, writeToDisk); // it takes another lock before QV_LOCK
        noteVoters();
    }

    private void noteVoters() {
        synchronized (QV_LOCK) {
            parts.rules().voters().set(getQuorumVerifier(), getLastSeenQuorumVerifier());
        }
    }

    /** ZooKeeper syncs the file of an epoch, but not its folder, so a power cut could take the promise back. */
    @Override
    public void setAcceptedEpoch(long epoch) throws IOException {
        synchronized (epochLock) {
            files().database().restoreFolders();
            super.setAcceptedEpoch(epoch);
            files().epochAccepted(epoch, getPeerState() == ServerState.LEADING);
        }
    }

    @Override
    public void setCurrentEpoch(long epoch) throws IOException {
        synchronized (epochLock) {
            files().database().restoreFolders();
            super.setCurrentEpoch(epoch);
            Directories.force(getTxnFactory().getSnapDir().toPath());
        }
    }

    public final SnapshotFromMemory snapshotFromMemory() {
        return new SnapshotFromMemory(database().orElseThrow(), files(), this::rewriteEpochs);
    }

    private void rewriteEpochs() throws IOException {
        synchronized (epochLock) {
            files().database().restoreFolders();
            super.setAcceptedEpoch(getAcceptedEpoch());
            setCurrentEpoch(getCurrentEpoch());
        }
    }

    public final GuardedTxnSnapLog files() {
        return (GuardedTxnSnapLog) getTxnFactory();
    }

    @Override
    public boolean processReconfig(QuorumVerifier next, Long suggestedLeaderId, Long zxid, boolean restartLE) {
        if (getCurrentVote() != null) { // ZooKeeper would leave a leader whose address has changed
            ServerNames.adoptAddresses(
                    getQuorumVerifier(), next, getCurrentVote().getId());
        }
        return super.processReconfig(next, suggestedLeaderId, zxid, restartLE);
    }

    @Override
    public boolean shouldUsePortUnification() {
        return parts.tls().acceptsBoth();
    }

    @Override
    public boolean isSslQuorum() {
        return parts.tls().usesTls();
    }

    @Override
    public QuorumCnxManager createCnxnManager() {
        return new ElectionPort(this);
    }

    @Override
    protected Election createElectionAlgorithm(int algorithm) {
        Election election = super.createElectionAlgorithm(algorithm);
        if (election instanceof FastLeaderElection fast) {
            GuardedVotes inbox = parts.options().isStock()
                    ? new GuardedVotes(parts.options().votes(), getMyId())
                    : ElectionInbox.of(fast, this, parts.options().votes());
            votes = Optional.of(inbox);
            inbox.replaceQueueOf(fast);
        }
        return election;
    }

    /** Called before each election, by the thread that elects. */
    @Override
    protected synchronized Election makeLEStrategy() {
        hasElected = true;
        try {
            Optional<EnsembleConfig> newer = newerConfig();
            if (newer.isPresent()) {
                String text = newer.get().text() + "version=" + newer.get().versionText();
                super.processReconfig(configFromString(text), null, null, false);
            }
            Progress own = new Progress(getCurrentEpoch(), getLastLoggedZxid());
            votes.ifPresent(inbox -> inbox.electsWith(own));
        } catch (IOException | ConfigException e) {
            throw new IllegalStateException("cannot prepare the election", e);
        }
        return super.makeLEStrategy();
    }

    private Optional<EnsembleConfig> newerConfig() {
        return Optional.of(parts.options().votes().newestConfig())
                .filter(config -> config.version() > getQuorumVerifier().getVersion());
    }

    /** A newer configuration ends a running election, as it does when it comes with a vote. */
    public final synchronized void recountVotes() {
        if (hasElected && getPeerState() == ServerState.LOOKING && newerConfig().isPresent()) {
            shuttingDownLE = true;
            getElectionAlg().shutdown();
        } else {
            votes.ifPresent(GuardedVotes::recount);
        }
    }

    /**
     * A leader proposes an epoch above each one that it or a follower of its quorum has accepted. A volume that went back
     * in time may know neither the record's epoch nor that of its configuration, whose successor needs a higher zxid.
     */
    private void acceptUsedEpoch(long ofConfig) throws IOException {
        long used = Math.max(ofConfig, parts.options().votes().usedEpoch().orElse(0L));
        if (used > 0 && used > getAcceptedEpoch()) {
            setAcceptedEpoch(used);
        }
    }

    @Override
    protected Leader makeLeader(FileTxnSnapLog files) throws IOException {
        acceptUsedEpoch(Zxid.epoch(getQuorumVerifier().getVersion()));
        makingLeader = true;
        try {
            return parts.tls().opening(() -> new GuardedLeader(this, new GuardedLeaderServer(files, this)));
        } finally {
            makingLeader = false;
        }
    }

    /**
     * A new leader resolves its own name once more before it listens, unless it listens on all addresses. No member could
     * become leader while the name server is down, so here it gets the address to listen on as it is.
     */
    @Override
    public MultipleAddresses getQuorumAddress() {
        MultipleAddresses known = super.getQuorumAddress();
        Optional<InetAddress> own = parts.options().bindAddress();
        return makingLeader && own.isPresent()
                ? new MultipleAddresses(
                        new InetSocketAddress(own.get(), known.getOne().getPort()))
                : known;
    }

    @Override
    protected Follower makeFollower(FileTxnSnapLog files) throws IOException {
        acceptUsedEpoch(0);
        return new GuardedFollower(this, files);
    }

    @Override
    protected Observer makeObserver(FileTxnSnapLog files) throws IOException {
        return new GuardedObserver(this, files);
    }

    @Override
    public void setZabState(ZabState state) {
        super.setZabState(state);
        switch (state) {
            case ELECTION -> parts.term().onElection(System.nanoTime());
            case DISCOVERY, SYNCHRONIZATION -> parts.term().onLeaderChosen(System.nanoTime());
            case BROADCAST -> beginServing();
        }
    }

    private void beginServing() {
        if (getQuorumCnxManager() instanceof ElectionPort port) {
            port.withdrawVotes();
        }
        database().ifPresent(database -> database.tree().caughtUp());
        try {
            parts.term()
                    .onServing(System.nanoTime(), newTerm(), getCurrentEpoch())
                    .ifPresent(serving -> {
                        parts.held().onServing(serving);
                        serving.term().start();
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e); // it has just set the epoch, and reads no file
        }
    }

    private Term newTerm() {
        if (leader instanceof GuardedLeader own) {
            return own.term();
        }
        if (follower instanceof GuardedFollower own) {
            return own.term();
        }
        return observer instanceof GuardedObserver own ? own.term() : new PlainTerm(getActiveServer());
    }

    @Override
    public void shutdown() {
        parts.term().onStop(System.nanoTime());
        super.shutdown();
    }

    /** ZooKeeper makes its read-only server itself, so that server would not keep applications apart. It gets no clients then. */
    @Override
    public void setZooKeeperServer(ZooKeeperServer server) {
        if (server instanceof ReadOnlyZooKeeperServer) {
            database().ifPresent(MemberDatabase::readApplications);
        }
        if (!(server instanceof ReadOnlyZooKeeperServer)
                || parts.options().context().confinement().isOff()) {
            super.setZooKeeperServer(server);
        }
    }

    /** Called at the end of each term, and of each attempt to begin one. */
    @Override
    public void closeAllConnections() {
        Optional<Serving<Term>> ended = parts.term().onServerShutdown(System.nanoTime());
        database().ifPresent(database -> database.digests().end());
        if (isRunning() && parts.rules().holdsConnections()) {
            parts.held().hold(ended);
        } else {
            super.closeAllConnections();
        }
    }
}
