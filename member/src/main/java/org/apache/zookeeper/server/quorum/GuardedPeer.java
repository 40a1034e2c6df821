package org.apache.zookeeper.server.quorum;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.Failover;
import io.arkeeper.core.MemberId;
import io.arkeeper.member.activity.Inbox;
import io.arkeeper.member.server.admission.ConnectionFilter;
import io.arkeeper.member.server.admission.FirstMessageParser;
import io.arkeeper.member.server.admission.ForeignEnsembles;
import io.arkeeper.member.server.admission.MalformedMessage;
import io.arkeeper.member.server.admission.Notifications.Vote;
import io.arkeeper.member.server.admission.PlaintextCheck;
import io.arkeeper.member.server.admission.QuorumSecurity;
import io.arkeeper.member.server.admission.RefusalReason;
import io.arkeeper.member.server.election.Heartbeat;
import io.arkeeper.member.server.election.LeaderAddress;
import io.arkeeper.member.server.election.LostQuorumDetector;
import io.arkeeper.member.server.internals.LabelledCounter;
import io.arkeeper.member.server.limits.BlockedAddresses;
import io.arkeeper.member.server.store.DatabaseForClients;
import io.arkeeper.member.server.store.GuardedDatabase;
import io.arkeeper.member.server.store.ServerFailures;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.metrics.CounterSet;
import org.apache.zookeeper.server.HoldableConnection;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.auth.QuorumAuthServer;
import org.apache.zookeeper.server.quorum.flexible.QuorumVerifier;

/**
 * The member's quorum peer. It differs from ZooKeeper's {@link QuorumPeer} in these points:
 *
 * <ul>
 *   <li>A {@link ConnectionFilter} checks each connection to the election port and the quorum port before ZooKeeper
 *       reads from it.
 *   <li>Members of other ensembles neither vote, follow nor lead here. ZooKeeper tells members apart by their number
 *       only.
 *   <li>A follower keeps its leader when the leader's address changes and DNS does not answer with the new one. The same
 *       name and ports mean the same member; see also {@link GuardedLeader#recreateSocketAddresses}.
 *   <li>A leader is followed while DNS still has its former address, see {@link LeaderAddress}.
 *   <li>Each port and each connection to another member uses TLS or plaintext as {@link QuorumSecurity} says at that
 *       moment. ZooKeeper has one setting for the life of the process.
 *   <li>The database writes nothing after a failed write, and is compared with the leader's.
 *   <li>A failure to apply a transaction is reported, see {@link ApplyThread}.
 *   <li>Silence ends a term early, see {@link LearnerTerm} and {@link MajorityWatch}.
 *   <li>Clients' connections outlive a term, see {@link HeldConnections}.
 * </ul>
 *
 * <p>It is in ZooKeeper's package because the server side of logins and the client ports are package-private.
 */
public class GuardedPeer extends QuorumPeer {

    private static final int LAST_SERVER = 255; // ZooKeeper gives negative numbers to learners that have none
    private static final int MOST_WAITING = 256; // connections on each port; an ensemble has fewer members
    private static final Duration TIME_TO_IDENTIFY = Duration.ofSeconds(5); // with a TLS handshake on a busy machine

    private final Optional<InetAddress> bindAddress;
    private final BooleanSupplier stopped;
    private final ForeignEnsembles foreign;
    private final QuorumSecurity security;
    private final PlaintextCheck plaintext;
    private final BlockedAddresses blocked;
    private volatile Predicate<InetAddress> fenced = _ -> false;
    private final ServerFailures failures;
    private final ApplyThread applyThread;
    private final LostQuorumDetector lostQuorum = new LostQuorumDetector();
    private final HeldConnections held = new HeldConnections();
    private final ThreadLocal<Boolean> callsWithTls = new ThreadLocal<>();
    private volatile Optional<GuardedLeader> candidate = Optional.empty(); // while it waits for a quorum
    private volatile Optional<StaticConfig> staticConfig = Optional.empty();
    private volatile Failover failover = Failover.DEFAULT;
    private volatile boolean recordsClients;
    private volatile Inbox inbox = new Inbox(() -> {});
    private volatile boolean learnsWithTls;
    private volatile boolean served;
    private volatile boolean makingLeader;
    private volatile Optional<DatabaseForClients> compared = Optional.empty();

    /**
     * A peer that is not started yet.
     *
     * @param bindAddress the one address to listen on; empty if the configuration says: on all
     * @param stopped whether it was asked to stop while it started
     * @param foreign recognises members of other ensembles
     * @param security how it talks to the other members
     * @param blocked the addresses that are blocked from the election port and the quorum port
     * @param failures is told when the server must not continue
     */
    public GuardedPeer(
            Optional<InetAddress> bindAddress,
            BooleanSupplier stopped,
            ForeignEnsembles foreign,
            QuorumSecurity security,
            BlockedAddresses blocked,
            ServerFailures failures)
            throws SaslException {
        super();
        this.bindAddress = bindAddress;
        this.stopped = stopped;
        this.foreign = foreign;
        this.security = security;
        this.plaintext = new PlaintextCheck(security);
        this.blocked = blocked;
        this.failures = failures;
        this.applyThread = new ApplyThread(failures::applyFailed);
    }

    @Override
    public synchronized void start() {
        super.start();
        if (stopped.getAsBoolean()) {
            shutdown();
        }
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
            return super.setQuorumVerifier(next, writeToDisk);
        }
    }

    /** Takes the same files, guarded. */
    @Override
    public void setTxnFactory(FileTxnSnapLog files) {
        try {
            super.setTxnFactory(new GuardedDatabase(
                    files.getDataLogDir().getParentFile(), files.getSnapDir().getParentFile(), failures::writeFailed));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // the same directories were there a moment ago
        }
    }

    /** Takes one that compares its data with the leader's, and shows clients no addresses to connect to. */
    @Override
    public void setZKDatabase(ZKDatabase database) {
        compared = Optional.of(new HoldingDatabase(this, failures::applyFailed));
        super.setZKDatabase(compared.get());
    }

    /** The transaction after which the data first differed from the leader's, empty if they agree. */
    public OptionalLong differsSince() {
        return compared.map(DatabaseForClients::differsSince).orElse(OptionalLong.empty());
    }

    /** Frees the memory of a database that could not be loaded. */
    public void clearDatabase() {
        getZkDb().clear();
    }

    /** Reports a failure if the server runs without its thread for applying transactions. */
    public void checkApplyThread() {
        Optional.ofNullable(getActiveServer()).ifPresent(applyThread::check);
    }

    final ApplyThread applyThread() {
        return applyThread;
    }

    /** Call it before the peer starts. */
    public final void setFailover(Failover chosen) {
        failover = chosen;
    }

    /** Takes the requests that its servers answer, and the sessions that end. Call it before the peer starts. */
    public final void setInbox(Inbox events) {
        inbox = events;
    }

    final Inbox inbox() {
        return inbox;
    }

    final Failover failover() {
        return failover;
    }

    final Duration syncTime() {
        return Duration.ofMillis(getTickTime()).multipliedBy(getSyncLimit());
    }

    final Duration silenceLimit() {
        return Failover.silenceLimit(Duration.ofMillis(getTickTime()), getSyncLimit());
    }

    final Duration heartbeatPeriod() {
        return Heartbeat.period(silenceLimit(), Duration.ofMillis(getTickTime()));
    }

    /** Not where a read-only server takes over between terms, or followers ask about sessions in the name of observers. */
    final boolean holdsConnections() {
        return failover.holdConnections()
                && !Boolean.getBoolean("readonlymode.enabled")
                && getObserverMasterPort() <= 0;
    }

    /** Whether it names the clients of changes in the log when it leads. */
    public final void setRecordsClients(boolean records) {
        recordsClients = records;
    }

    final boolean recordsClients() {
        return recordsClients;
    }

    final HeldConnections held() {
        return held;
    }

    /** See {@link ElectionPort#callAgain}. */
    public void callAgain(long sid) {
        if (getQuorumCnxManager() instanceof ElectionPort port) {
            port.callAgain(sid);
        }
    }

    /** Closes the plaintext connections with other members, now that TLS is required. */
    public void shutPlaintext() {
        plaintext.shut();
    }

    /** Refuses the addresses of replaced pods on the ports between members, and does not call their election port. */
    public void fence(Predicate<InetAddress> addresses) {
        fenced = addresses;
    }

    final boolean isFenced(InetSocketAddress address) {
        return !address.isUnresolved() && fenced.test(address.getAddress());
    }

    private void check(Socket socket) throws MalformedMessage {
        if (fenced.test(socket.getInetAddress())) {
            throw new MalformedMessage("the caller", "a pod that was replaced", "a member");
        }
        plaintext.pass(socket);
    }

    /** The filter of a port between members. */
    final ConnectionFilter filter(String port, FirstMessageParser parser) {
        CounterSet refused = refused();
        return new ConnectionFilter(
                port,
                parser,
                this::check,
                blocked,
                MOST_WAITING,
                TIME_TO_IDENTIFY,
                reason -> refused.inc(port + "_" + reason.keyword()));
    }

    /** Counts the connections and messages of other members that are refused, by port and reason. */
    static CounterSet refused() {
        Stream<String> reasons =
                Stream.concat(Stream.of(RefusalReason.values()).map(RefusalReason::keyword), Stream.of("login"));
        return LabelledCounter.of(
                "arkeeper_refused_connections_total",
                Stream.concat(
                        reasons.flatMap(reason -> Stream.of("election_" + reason, "quorum_" + reason)),
                        Stream.of("election_notification", "election_stranger")));
    }

    /** Counts the members whose login fails, by port. Called by the constructor of ZooKeeper's class. */
    @Override
    public void initialize() throws SaslException {
        super.initialize();
        QuorumAuthServer logins = authServer;
        CounterSet refused = refused();
        authServer = new QuorumAuthServer() {
            @Override
            public void authenticate(Socket socket, DataInputStream in) throws IOException {
                try {
                    logins.authenticate(socket, in);
                } catch (SaslException e) {
                    boolean elects = socket.getLocalPort()
                            == getElectionAddress().getOne().getPort();
                    refused.inc(elects ? "election_login" : "quorum_login");
                    throw e;
                }
            }

            @Override
            public void shutdown() {
                logins.shutdown();
            }
        };
    }

    /** Whether plaintext is accepted beside TLS, asked whenever a port is opened. */
    @Override
    public boolean shouldUsePortUnification() {
        return security.acceptsTls() && !security.requiresTls();
    }

    /**
     * Whether to use TLS, asked whenever a port is opened and whenever this member connects to another one. The latter
     * was decided before: in an election by {@link #connecting}, otherwise when this member began to learn from its
     * leader.
     */
    @Override
    public boolean isSslQuorum() {
        Boolean decided = callsWithTls.get();
        if (decided != null) {
            return decided;
        }
        boolean opensPort = makingLeader || Thread.currentThread() instanceof QuorumCnxManager.Listener;
        return opensPort ? security.acceptsTls() : learnsWithTls;
    }

    /** Runs what connects to the election port of that server, with TLS where the server expects it. */
    final void connecting(long sid, Runnable connect) {
        callsWithTls.set(security.speaksTlsTo(new MemberId(Math.toIntExact(sid))));
        try {
            connect.run();
        } finally {
            callsWithTls.remove();
        }
    }

    @Override
    public QuorumCnxManager createCnxnManager() {
        return new ElectionPort(this);
    }

    @Override
    protected Election createElectionAlgorithm(int algorithm) {
        Election election = super.createElectionAlgorithm(algorithm);
        if (election instanceof FastLeaderElection fast) {
            ElectionInbox.of(fast, this);
        }
        return election;
    }

    final LostQuorumDetector lostQuorum() {
        return lostQuorum;
    }

    /** Takes in the vote of another server, which may end this one's wait for a quorum. */
    final void hear(long sid, Vote vote) {
        lostQuorum.hear(sid, vote);
        candidate.ifPresent(GuardedLeader::reconsider);
    }

    /** @param waiting the leader that waits for a quorum; empty once it waits no more */
    final void setCandidate(Optional<GuardedLeader> waiting) {
        candidate = waiting;
    }

    /**
     * A leader resolves its own name once more before it listens, unless it listens on all addresses. While the name
     * server is down no member could become leader then; so {@link #getQuorumAddress} gives it the address it listens
     * on as it is.
     */
    @Override
    protected Leader makeLeader(FileTxnSnapLog logFactory) throws IOException {
        makingLeader = true;
        try {
            return new GuardedLeader(this, new GuardedLeaderServer(logFactory, this));
        } finally {
            makingLeader = false;
        }
    }

    @Override
    protected Follower makeFollower(FileTxnSnapLog logFactory) throws IOException {
        return new GuardedFollower(this, logFactory, learnFromLeader());
    }

    @Override
    protected Observer makeObserver(FileTxnSnapLog logFactory) throws IOException {
        return new GuardedObserver(this, logFactory, learnFromLeader());
    }

    /** ZooKeeper's leader has no method that is called when it begins to serve. */
    @Override
    public void setZabState(ZabState state) {
        super.setZabState(state);
        if (state == ZabState.BROADCAST) {
            served = true;
            if (leader instanceof GuardedLeader own) {
                own.serves();
            }
        }
    }

    /** Whether it has been part of a term since the process started. */
    final boolean hasServed() {
        return served;
    }

    /** Called at the end of each term, and of each attempt to begin one. */
    @Override
    public void closeAllConnections() {
        if (isRunning() && holdsConnections()) {
            held.hold(
                    clientPorts()
                            .flatMap(port ->
                                    StreamSupport.stream(port.getConnections().spliterator(), false))
                            .toList(),
                    syncTime());
        } else {
            super.closeAllConnections();
        }
    }

    /** The session's connection to this member. */
    final Optional<HoldableConnection> connectionOf(long session) {
        return HoldableConnection.of(cnxnFactory, session).or(() -> HoldableConnection.of(secureCnxnFactory, session));
    }

    private Stream<ServerCnxnFactory> clientPorts() {
        return Stream.of(cnxnFactory, secureCnxnFactory).filter(Objects::nonNull);
    }

    /** Decides how and where this member connects to the elected leader. */
    private LeaderAddress learnFromLeader() {
        long sid = getCurrentVote().getId();
        MemberId elected = new MemberId(Math.toIntExact(sid));
        learnsWithTls = security.speaksTlsTo(elected);
        Optional<InetAddress> votedFrom = Optional.ofNullable(
                        getQuorumCnxManager().senderWorkerMap.get(sid))
                .map(sender -> sender.sock.getInetAddress());
        return new LeaderAddress(votedFrom, learnsWithTls, address -> foreign.answersAt(address, elected));
    }

    final boolean isConnectedWithLeader() {
        return getQuorumCnxManager()
                .senderWorkerMap
                .containsKey(getCurrentVote().getId());
    }

    /** Whether the server with this id holds data of another ensemble, so that it must not follow this one. */
    final boolean isForeign(long sid) {
        return isMember(sid) && foreign.isForeign(new MemberId((int) sid));
    }

    /** Whether a configuration is of another ensemble, so that the vote of a server that has it does not count here. */
    final boolean isForeign(EnsembleConfig config) {
        return foreign.isForeign(config);
    }

    private static boolean isMember(long sid) {
        return sid > 0 && sid <= LAST_SERVER;
    }

    /**
     * A leader cannot tell a follower of another ensemble from its own one with the same number, and would cut its log.
     * So the follower checks which member answers at the address of its leader's name, before it sends anything.
     */
    final void requireSameEnsemble(Socket leader, String hostname) throws IOException {
        long sid = getCurrentVote().getId();
        if (isMember(sid) && foreign.isForeignAt(leader.getInetAddress(), new MemberId((int) sid))) {
            leader.close();
            throw new IOException("the name %s leads to another ensemble".formatted(hostname));
        }
    }

    /** See {@link #makeLeader}. */
    @Override
    public MultipleAddresses getQuorumAddress() {
        MultipleAddresses known = super.getQuorumAddress();
        if (makingLeader && bindAddress.isPresent()) {
            int port = known.getOne().getPort();
            return new MultipleAddresses(new InetSocketAddress(bindAddress.get(), port));
        }
        return known;
    }

    /**
     * A configuration without a transaction comes from another server's notification, and may be another ensemble's.
     */
    @Override
    public boolean processReconfig(QuorumVerifier qv, Long suggestedLeaderId, Long zxid, boolean restartLE) {
        boolean fromNotification = zxid == null && !restartLE;
        if (fromNotification && foreign.isForeignConfig(qv.getVersion())) {
            return false;
        }
        if (getCurrentVote() != null) {
            adoptAddresses(qv, getCurrentVote().getId());
        }
        return super.processReconfig(qv, suggestedLeaderId, zxid, restartLE);
    }

    /** Gives the known seat of a member the addresses of the new one, where both have the same names and ports. */
    private void adoptAddresses(QuorumVerifier next, long id) {
        QuorumServer before = getQuorumVerifier().getAllMembers().get(id);
        QuorumServer after = next.getAllMembers().get(id);
        if (before != null && after != null && sameNames(before.addr, after.addr)) {
            before.addr = after.addr;
            before.electionAddr =
                    sameNames(before.electionAddr, after.electionAddr) ? after.electionAddr : before.electionAddr;
        }
    }

    private static boolean sameNames(MultipleAddresses some, MultipleAddresses others) {
        return names(some).equals(names(others));
    }

    private static Set<String> names(MultipleAddresses addresses) {
        return addresses.getAllAddresses().stream()
                .map(address -> address.getHostString() + ":" + address.getPort())
                .collect(Collectors.toSet());
    }
}
