package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.server.process.PodCpus;
import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestNames;
import io.arkeeper.testing.TlsProbe;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member with a heap of 256 MiB sees many CPUs, as on most nodes. */
final class LargeNodeIT {

    private static final int SESSIONS = 32;
    private static final String MANY_CPUS = "-XX:ActiveProcessorCount=128";
    private static final String OF_THE_JVM = "(GC Thread|G1 |C[12] Compiler).*";
    private static final String CLOSED_FOR_UNREAD_ANSWERS = "arkeeper_unread_answers_ended_total";
    private static final String PROPERTIES = "zooCfg.maxSessionTimeout=60000\n";

    @TempDir
    private Path root;

    @BeforeEach
    void names() throws IOException {
        TestNames.lead("127.0.77.1");
    }

    @ParameterizedTest(name = "a request of {0} millicores")
    @ValueSource(strings = {"500", "32000"})
    void largeReadsOfManySessionsFitIntoTheHeap(String millis) throws Exception {
        Map<String, String> pod = Map.of("JDK_JAVA_OPTIONS", MANY_CPUS, PodCpus.VARIABLE, millis);
        try (MemberProcess member =
                        MemberProcess.start(root, pod, Map.of(), PROPERTIES).awaitReady();
                ZooKeeper client = new ZooKeeper(member.clients(), 60_000, _ -> {})) {
            for (int i = 0; i < 800; i++) {
                client.create("/" + i + "x".repeat(9_000), new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
            }
            client.create("/small", new byte[10_000], OPEN_ACL_UNSAFE, PERSISTENT);

            assertAnswered(
                    member,
                    OpCode.multiRead,
                    new MultiOperationRecord(Collections.nCopies(800, Op.getData("/small"))),
                    8_000_000);
            assertAnswered(member, OpCode.getChildren, new GetChildrenRequest("/", false), 7_200_000);
            assertThat(member.threads().contains("CommitProcWorkT")).isEqualTo(millis.equals("32000"));
        }
    }

    /** The answers are as large as the heap, so on a busy machine the limit for unread ones can close the slowest readers. */
    private static void assertAnswered(MemberProcess member, int type, Record request, int leastBytes)
            throws Exception {
        double closedBefore = member.metric(CLOSED_FOR_UNREAD_ANSWERS);
        CyclicBarrier connected = new CyclicBarrier(SESSIONS);
        List<Boolean> answered = atOnce(() -> {
            try (SessionSocket session = new SessionSocket(member.clients())) {
                connected.await();
                SessionSocket.Answer answer = session.ask(type, request);
                assertThat(answer.code()).isEqualTo(Code.OK);
                assertThat(answer.bytes().remaining()).isGreaterThan(leastBytes);
                return true;
            } catch (EOFException | SocketException _) {
                return false;
            }
        });

        assertThat(member.log()).doesNotContain("OutOfMemoryError");
        assertThat((double) Collections.frequency(answered, false))
                .isLessThanOrEqualTo(member.metric(CLOSED_FOR_UNREAD_ANSWERS) - closedBefore);
        assertThat(answered).contains(true);
    }

    private static <T> List<T> atOnce(Callable<T> session) throws Exception {
        List<T> results = new ArrayList<>();
        try (ExecutorService sessions = Executors.newCachedThreadPool()) {
            for (Future<T> result : sessions.invokeAll(Collections.nCopies(SESSIONS, session))) {
                results.add(result.get());
            }
        }
        return results;
    }

    @Test
    void withTlsItHasAsManyThreadsAsOnTwoCpus() throws Exception {
        List<String> onTwo = threadsAfterLoad(root.resolve("small"), "-XX:ActiveProcessorCount=2");
        List<String> onMany = threadsAfterLoad(root.resolve("large"), MANY_CPUS);

        System.out.printf("threads on 2 CPUs: %d, on 128: %d%n", onTwo.size(), onMany.size());
        assertThat(onMany)
                .as("on two CPUs: %s", onTwo)
                .hasSizeLessThanOrEqualTo(onTwo.size() + 3); // some end when idle
    }

    @Test
    void theWorkersOfThePoolsKeepNoNativeBuffersOfLargeRequests() throws Exception {
        String properties = Files.readAllLines(Path.of("src/main/dist/member.args")).stream()
                .filter(line -> line.startsWith("-D"))
                .collect(Collectors.joining(" "));
        Map<String, String> pod =
                Map.of("JDK_JAVA_OPTIONS", "-XX:NativeMemoryTracking=summary " + properties, PodCpus.VARIABLE, "32000");
        try (MemberProcess member =
                        MemberProcess.start(root, pod, Map.of(), PROPERTIES).awaitReady();
                ZooKeeper client = new ZooKeeper(member.clients(), 60_000, _ -> {})) {
            client.create("/large", new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
            for (int i = 0; i < 64; i++) { // as many as there are workers
                client.setData("/large", new byte[1_000_000], -1);
            }

            assertThat(nativeBufferKibibytes(member)).isLessThan(24 << 10);
        }
    }

    private static long nativeBufferKibibytes(MemberProcess member) throws IOException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Process asking = new ProcessBuilder(jcmd.toString(), Long.toString(member.pid()), "VM.native_memory").start();
        String summary = new String(asking.getInputStream().readAllBytes(), UTF_8);
        Matcher other = Pattern.compile("Other \\(reserved=(\\d+)KB").matcher(summary);
        assertThat(other.find()).as(summary).isTrue();
        return Long.parseLong(other.group(1));
    }

    /** containerd 2 gives a container a soft limit of 1024. */
    @Test
    void itRaisesItsLimitOfOpenFilesToTheHardOne() throws Exception {
        List<String> limits = List.of("prlimit", "--nofile=1024:4000");
        try (MemberProcess member =
                MemberProcess.start(limits, root, Map.of(), Map.of(), "").awaitReady()) {
            assertThat(member.metric("process_max_fds")).isEqualTo(4000);
        }
    }

    private static List<String> threadsAfterLoad(Path folder, String option) throws Exception {
        TestAuthority authority = new TestAuthority("House");
        MountedSecret secret = new MountedSecret(folder.resolve("secret"))
                .put(authority.issue("*.zk-headless.test.svc.cluster.local", "localhost"), authority);
        Map<String, String> pod = Map.of(
                "JDK_JAVA_OPTIONS",
                option,
                "ARKEEPER_TLS",
                secret.directory().toString(),
                "ARKEEPER_TLS_ENABLED",
                "true",
                "ARKEEPER_TLS_PLAINTEXT_CLIENTS",
                "true");
        TlsProbe tls = new TlsProbe(TestNames.host(0), 2281, Optional.of(authority.issue("app")), authority);
        try (MemberProcess member =
                MemberProcess.start(folder, pod, Map.of(), PROPERTIES).awaitReady()) {
            List<Code> codes = atOnce(() -> {
                try (SessionSocket secure = new SessionSocket(tls.connect("TLSv1.3"));
                        SessionSocket plaintext = new SessionSocket(member.clients())) {
                    member.report();
                    plaintext.exists();
                    return secure.ask(OpCode.getAllChildrenNumber, new GetAllChildrenNumberRequest("/zookeeper"))
                            .code();
                }
            });
            assertThat(codes).containsOnly(Code.OK);
            return member.threads().stream()
                    .filter(name -> !name.matches(OF_THE_JVM))
                    .sorted()
                    .toList();
        }
    }
}
