package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.MemberExit;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.testing.FailingLogin;
import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One of ZooKeeper's threads ends while its server runs. An interrupt stands for any bug in that thread. */
final class ThreadEndIT {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String ACCEPTOR = "LearnerCnxAcceptor-";

    private final Set<Thread> ofOtherTests = Thread.getAllStackTraces().keySet();

    @TempDir
    private Path root;

    @BeforeEach
    void resolveNames() throws IOException {
        TestNames.lead("127.0.77.1");
    }

    private TestMember start() throws IOException {
        return TestMember.start(TestMember.settings(root, 0, 1));
    }

    private List<Thread> threads(String name) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(name) && !ofOtherTests.contains(thread))
                .toList();
    }

    private Thread thread(String name) {
        return await().atMost(DEADLINE)
                .until(() -> threads(name), all -> all.size() == 1)
                .getFirst();
    }

    private Thread interrupt(String name) {
        Thread thread = thread(name);
        thread.interrupt();
        return thread;
    }

    /**
     * To reproduce the bug in plain ZooKeeper 3.10.0, start a server with {@code snapSizeLimitInKb=0}. Its log thread
     * ends with an {@link ArithmeticException}, and the start then overwrites the state that says so. The server
     * answers {@code srvr} with its mode, and no client gets a session.
     */
    @Test
    void aMemberWhoseLogThreadDiesAtItsStartEnds() throws Exception {
        Map<String, String> unchecked = Map.of("JDK_JAVA_OPTIONS", "-Dzookeeper.snapSizeLimitInKb=0");
        try (MemberProcess member = MemberProcess.start(root, unchecked, Map.of(), "")) {
            assertThat(member.exitCode()).isEqualTo(1);
            assertThat(member.log()).contains("ArithmeticException");
            assertThat(member.log().lines().toList().getLast()).contains("restarts, because its thread SyncThread:1");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SyncThread, its thread SyncThread:1",
        "RequestThrottler, its thread RequestThrottler",
        "WorkerSender, its thread WorkerSender[myid=1]",
        "ConnectionExpirer, a thread of its client port"
    })
    void aMemberEndsWithAThreadThatZooKeeperDoesNotReplace(String name, String named) throws Exception {
        try (TestMember member = start()) {
            member.awaitReady(DEADLINE);

            interrupt(name);

            MemberFailure failure = member.failure();
            assertThat(failure.code()).isEqualTo(MemberExit.UNEXPECTED);
            assertThat(failure).hasMessageStartingWith("restarts, because %s has ended", named);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "zooCfg.serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory"})
    void aMemberEndsWithAThreadOfAClientPort(String port) throws Exception {
        try (MemberProcess member = MemberProcess.start(root, Map.of(), Map.of(), FailingLogin.PROPERTY + port)
                        .awaitReady();
                SessionSocket session = new SessionSocket(member.clients())) {
            session.send(OpCode.auth, new AuthPacket(0, FailingLogin.SCHEME, new byte[0]));

            assertThat(member.exitCode()).isEqualTo(1);
            assertThat(member.log().lines().toList().getLast())
                    .contains("restarts, because a thread of its client port");
        }
    }

    @Test
    void aMemberGoesOnIfTheNextTermReplacesTheThread() throws Exception {
        try (TestMember member = start()) {
            member.awaitReady(DEADLINE);
            for (String name : List.of("ProcessThread", "SessionTracker", ACCEPTOR)) {
                awaitNextTerm(member, name, interrupt(name));
            }
        }
    }

    /** After an {@link Error}, ZooKeeper closes the quorum port in the same way, and goes on leading. */
    @Test
    void aLeaderWhoseQuorumPortIsClosedBeginsAnotherTerm() throws Exception {
        try (TestMember member = start()) {
            member.awaitReady(DEADLINE);
            Thread acceptor = thread(ACCEPTOR);
            Method halt = acceptor.getClass().getMethod("halt");
            halt.setAccessible(true);

            halt.invoke(acceptor);

            awaitNextTerm(member, ACCEPTOR, acceptor);
        }
    }

    private void awaitNextTerm(TestMember member, String name, Thread former) throws Exception {
        await().atMost(DEADLINE).until(() -> {
            member.requireAlive();
            return threads(name).stream().anyMatch(thread -> !thread.equals(former))
                    && member.member().server().orElseThrow().leads();
        });
        member.create("/" + name, "");
        member.requireAlive();
    }
}
