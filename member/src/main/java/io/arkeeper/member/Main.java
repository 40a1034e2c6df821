package io.arkeeper.member;

import io.arkeeper.core.InvalidSettings;
import io.arkeeper.core.MemberExit;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.config.SettingsReader;
import io.arkeeper.member.config.Versions;
import io.arkeeper.member.container.LoneContainer;
import io.arkeeper.member.disk.LoneRecovery;
import io.arkeeper.member.http.HttpLimits;
import io.arkeeper.member.http.MemberHttp;
import io.arkeeper.member.kubernetes.ApiServer;
import io.arkeeper.member.kubernetes.ClaimReader;
import io.arkeeper.member.kubernetes.EventSender;
import io.arkeeper.member.kubernetes.PodStatusClient;
import io.arkeeper.member.kubernetes.RecordConfigMap;
import io.arkeeper.member.kubernetes.ServiceReader;
import io.arkeeper.member.kubernetes.StatefulSetReader;
import io.arkeeper.member.log.LogFormat;
import io.arkeeper.member.log.LogLevel;
import io.arkeeper.member.log.Logging;
import io.arkeeper.member.metrics.Metrics;
import io.arkeeper.member.names.AddressResolver;
import io.arkeeper.member.record.RecordFile;
import io.arkeeper.member.record.RecordStore;
import io.arkeeper.member.repair.DatabaseCheck;
import io.arkeeper.member.server.process.ManagedBeans;
import io.arkeeper.member.server.process.PodCpus;
import io.arkeeper.member.storage.NotApplied;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.util.ServiceUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Entry point of the pod: one member, PID 1.
 *
 * <p>Every end of the running member but a halt passes the shutdown hook, which stops the member and exits with {@code
 * code}. The main thread, HTTP threads and ZooKeeper's threads may set that code.
 */
public final class Main {

    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private static final String TRUST_STORE = "javax.net.ssl.trustStore";
    private static final String JUTE_MAX_BUFFER = "jute.maxbuffer";

    private final AtomicReference<MemberExit> code = new AtomicReference<>(MemberExit.OK);
    private volatile boolean exitsByItself;

    private Main() {}

    public static void main(String[] arguments) {
        Instant startedAt = Instant.now();
        if (arguments.length > 0) {
            System.exit(program(List.of(arguments)).number());
        }
        PodCpus.of(System.getenv()).sizeLibraries();
        AddressResolver.takeOverTheHostsFile();
        Security.setProperty("networkaddress.cache.ttl", "0"); // AddressResolver has the cache
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        // Nothing here uses Java's default CAs, and reading them takes a tenth of a second.
        System.getProperties().putIfAbsent(TRUST_STORE, "NONE");
        System.setProperty("io.netty.noUnsafe", "true"); // otherwise each start warns that Java will remove it
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true"); // read once, at the first handshake
        HttpLimits.install();
        new Main().run(startedAt);
    }

    /** Runs a command of this program other than the member. */
    private static MemberExit program(List<String> arguments) {
        if (!arguments.getFirst().equals("check")) {
            System.err.printf(
                    "error: unknown argument '%s', expected none or %s%n", arguments.getFirst(), DatabaseCheck.USAGE);
            return MemberExit.BAD_CONFIGURATION;
        }
        Logging.configure(LogLevel.ERROR, LogFormat.TEXT);
        return new DatabaseCheck(System.getenv(), System.out, System.err).run(arguments.subList(1, arguments.size()));
    }

    private void run(Instant startedAt) {
        try {
            Logging.configure(LogLevel.INFO, LogFormat.TEXT);
            LoneContainer container = new LoneContainer(System.getenv(), Path.of("/"));
            MemberSettings settings =
                    container.applies() ? container.prepare() : new SettingsReader(System.getenv()).read();
            Logging.configure(settings.options().logLevel(), settings.options().logFormat());
            // ZooKeeper reads this property once, when it loads its classes. An option of the JVM takes precedence.
            if (System.getProperty(JUTE_MAX_BUFFER) == null) {
                System.setProperty(
                        JUTE_MAX_BUFFER,
                        Integer.toString(settings.zooCfg().limits().requestBytes()));
            }
            LOG.info("Arkeeper {} with ZooKeeper {}", Versions.arkeeper(), Versions.zooKeeper());
            live(settings, startedAt);
        } catch (InvalidSettings e) {
            e.problems().forEach(LOG::error);
            code.set(MemberExit.BAD_CONFIGURATION);
        } catch (MemberFailure e) {
            Logging.only(Main.class);
            fail(e);
        } catch (RuntimeException | Error e) {
            Logging.only(Main.class);
            LOG.error("this is a bug in Arkeeper; please report it with this stack trace", e);
            code.set(MemberExit.UNEXPECTED);
        }
        System.exit(code.get().number());
    }

    private void live(MemberSettings settings, Instant startedAt) {
        ManagedBeans.place(System.getProperties());
        Metrics metrics = Metrics.ofProcess();
        metrics.mntrLabels(settings.options().mntrLabels());
        ApiServer api = ApiServer.of(settings.isAlone() ? Map.of() : System.getenv());
        String namespace = settings.identity().namespace();
        EventSender events = new EventSender(api, settings.identity(), InstantSource.system());
        Member member = new Member(
                settings,
                metrics,
                new StatefulSetReader(api, namespace),
                records(api, settings),
                settings.options().events() ? events : change -> LOG.debug("no Event: rbac.events is not set"),
                new PodStatusClient(api, namespace, InstantSource.system()),
                new ClaimReader(api, namespace),
                new SecureRandom());
        try (MemberHttp http = new MemberHttp(
                member.parts(), () -> exitCleanly(settings.grace().whole()), startedAt)) {
            http.start();
            member.locatePeers(
                    new ServiceReader(api, namespace, settings.topology().peersService()));
            ServiceUtils.setSystemExitProcedure(zooKeeperCode -> zooKeeperExits(member, zooKeeperCode));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stopCleanly(member, api.isInCluster()), "stop"));
            runOrStay(member, settings.isAlone());
        }
    }

    private static Optional<RecordStore> records(ApiServer api, MemberSettings settings) {
        return Optional.ofNullable(System.getenv(RecordFile.VARIABLE))
                .<RecordStore>map(file -> new RecordFile(Path.of(file)))
                .or(() -> Optional.of(new RecordConfigMap(api, settings.identity()))
                        .filter(_ -> api.isInCluster()));
    }

    /** A restart will not fix a damaged database. A process that keeps running can be examined and repaired. A
     * container has no command for that, so it ends. */
    private void runOrStay(Member member, boolean isAlone) {
        try {
            member.run();
        } catch (MemberFailure e) {
            if (e.code() != MemberExit.DATABASE_UNREADABLE || isAlone) {
                throw isAlone ? LoneRecovery.explained(e) : e;
            }
            fail(e);
            member.stayBroken(e);
        }
    }

    /** The kubelet ends a process that takes too long only if it told the process to stop. */
    private void exitCleanly(Duration timeout) {
        code.set(MemberExit.OK);
        Thread.ofPlatform().daemon().name("exit-in-time").start(() -> {
            LockSupport.parkNanos(timeout.toNanos());
            LOG.error("did not stop within {}s; exiting now", timeout.toSeconds());
            Runtime.getRuntime().halt(code.get().number());
        });
        exitInBackground();
    }

    private void fail(MemberFailure failure) {
        if (failure.code() == MemberExit.UNEXPECTED && failure.getCause() != null) {
            LOG.error(failure.getMessage(), failure);
        } else {
            if (failure.getCause() instanceof NotApplied failed) {
                LOG.error("ZooKeeper failed; please report it with this stack trace", failed);
            }
            LOG.error(failure.getMessage());
        }
        code.set(failure.code());
    }

    /** Kubernetes sends SIGTERM, after which the JVM would exit with 143 although the stop succeeded. */
    private void stopCleanly(Member member, boolean isInCluster) {
        if (isInCluster && !exitsByItself && code.get() == MemberExit.OK) {
            member.stopWithPod();
        } else {
            member.stop(); // a pod keeps its network while its container restarts
        }
        if (code.get() == MemberExit.OK && LOG.isInfoEnabled()) { // without a line to write, it waits for no reader
            Logging.only(Main.class); // some threads of ZooKeeper outlive its server
            LOG.info("stopped"); // after a failure, its reason stays the last line
        }
        Runtime.getRuntime().halt(code.get().number());
    }

    private void zooKeeperExits(Member member, int zooKeeperCode) {
        if (member.hasFailed()) {
            return; // the member ends already, and with a more precise reason
        }
        LOG.error(
                "ZooKeeper asks to end the process with its code {}; see the lines above for the reason",
                zooKeeperCode);
        code.compareAndSet(MemberExit.OK, MemberExit.UNEXPECTED);
        exitInBackground();
    }

    /** {@link System#exit} blocks until the shutdown hooks have ended, and these may wait for the calling thread. */
    private void exitInBackground() {
        exitsByItself = true;
        Thread.ofPlatform()
                .daemon()
                .name("exit")
                .start(() -> System.exit(code.get().number()));
    }
}
