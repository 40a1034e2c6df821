package io.arkeeper.systemtest.secrets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberRequest;
import io.arkeeper.cli.kube.doctor.Doctor;
import io.arkeeper.cli.kube.state.EnsembleSnapshotReader;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.ProcessId;
import io.arkeeper.cli.local.Subnet;
import io.arkeeper.systemtest.harness.MetricsPage;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.hostile.Attacker;
import io.arkeeper.systemtest.hostile.Target;
import io.arkeeper.systemtest.hostile.TlsCaller;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Planted;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestAuthority.Issued;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members get known private keys and passwords. They use them, reject others, elect leaders, stop, and answer all kinds
 * of requests. Then everything that they wrote or returned is searched for these secrets, except the mounted Secrets.
 */
@Tag("long")
final class SecretsST {

    private static final String USER = "planted-user-password-4f1a";
    private static final String NEXT_USER = "planted-next-password-9b2c";
    private static final String ADMIN = "planted-admin-password-6d3e";
    private static final String MEMBER = "planted-member-password-8a7f";
    private static final String TOO_SHORT = "shorty-77e"; // is rejected and reported
    private static final String MISTYPED = "planted-mistyped-password-1c5d";
    private static final String OWN_DIGEST = "planted-digest-password-2e9b";
    private static final String NO_SCHEME = "planted-word-of-no-scheme-5f0c";
    private static final String NO_KEY = "planted text where a key should be, 3d8a";

    private static final String VALUES = """
            tls: {enabled: true, plaintextClients: true}
            auth:
              users: {existingSecret: app-users}
              quorum: {existingSecret: members}
              required: true
            limits: {words: ["*"]}
            auditLog: true
            logLevel: DEBUG
            tickTimeMs: 2000
            """;
    private static final String HOST = "*.zk-zookeeper-headless.test.svc.cluster.local";
    private static final List<String> MOUNTED = List.of("tls", "auth-users", "auth-quorum");
    private static final List<String> WORDS = List.of(
            "conf", "cons", "dirs", "dump", "envi", "gtmk", "hash", "isro", "lead", "mntr", "obsr", "ruok", "srvr",
            "stat", "wchc", "wchp", "wchs");
    private static final List<String> OPEN = List.of(
            "/metrics", "/livez", "/readyz", "/startupz", "/api/v1/member", "/api/v1/ensemble", "/nothing-is-here");
    private static final List<String> CONTROL =
            List.of("/api/v1/member", "/api/v1/ensemble", "/threads", "/disk", "/log-level");
    private static final int CONTROL_PORT = 8081;
    private static final Duration QUESTION = Duration.ofSeconds(20);

    @TempDir
    private Path left; // must contain no secret

    @TempDir
    private Path given; // for the secrets of clients

    private final TestAuthority house = new TestAuthority("House");
    private final Planted planted = new Planted()
            .password("app", USER)
            .password("app", NEXT_USER)
            .password("admin", ADMIN)
            .password("member", MEMBER)
            .password("app", TOO_SHORT)
            .password("member", TOO_SHORT)
            .password("app", MISTYPED)
            .text("a password of the scheme digest", OWN_DIGEST) // all clients can read its hash in ACLs
            .text("what is said in no scheme", NO_SCHEME)
            .text("what is no key", NO_KEY);
    private final Map<String, String> said = new LinkedHashMap<>();
    private TestEnsemble ensemble;
    private Path home;

    @Test
    void secretsAppearOnlyWhereTheyAreMounted() throws Exception {
        home = left.resolve("state").resolve("arkeeper").resolve("zk");
        try (TestEnsemble started = TestEnsemble.started(
                home,
                TestRelease.of(3)
                        .with(VALUES)
                        .with(Map.of(
                                "app-users", Map.of("app", USER, "admin", ADMIN),
                                "members", Map.of("member", MEMBER))))) {
            ensemble = started;
            await().atMost(TestEnsemble.DEADLINE).until(() -> ensemble.sum("arkeeper_tls_required") == 3);
            plantTheChartsKeys();
            clientsComeAndAreRefused();
            Issued refused = aCertificateIsReplacedAndOthersAreRefused();
            usersAreRefused();
            assertThat(status("table")).contains("tls.key does not belong to the certificate in tls.crt");
            assertThat(doctor())
                    .contains("tls.key does not belong to the certificate in tls.crt", "fewer than 12 characters");
            askAll("with what is refused");
            assertIsWhereItIsMounted("tls/tls.key", refused.key());
            assertIsWhereItIsMounted("auth-users/app", TOO_SHORT);
            secretsAreFixed();
            anotherMemberLeads();
            assertThat(new SaslUser("app", NEXT_USER).outcome(ensemble.clients(), Map.of()))
                    .isEqualTo(Code.OK);
            askAll("later");
        }
        assertThat(findings()).as("leaked secrets").isEmpty();
    }

    private void plantTheChartsKeys() {
        Map<String, Map<String, String>> made = ensemble.pods().release().configMaps();
        List<String> names = made.keySet().stream()
                .filter(name -> name.startsWith("Secret zk-"))
                .toList();
        assertThat(names).as("Secrets of the chart").hasSize(3);
        for (String name : names) {
            made.get(name).forEach((entry, text) -> {
                if (text.contains("PRIVATE KEY")) {
                    planted.key(entry + " of the " + name, text);
                }
            });
        }
    }

    private void clientsComeAndAreRefused() throws Exception {
        Map<String, String> tls =
                new LinkedHashMap<>(ensemble.clientFiles(given).properties());
        tls.put("zookeeper.ssl.hostnameVerification", "false"); // the client uses an address, not a name
        String secure = ensemble.pods().address(ensemble.pod(0)) + ":" + Target.SECURE_CLIENT.port();
        for (Map<String, String> properties : List.of(Map.<String, String>of(), tls)) {
            String servers = properties.isEmpty() ? ensemble.clients() : secure;
            assertThat(new SaslUser("app", USER).outcome(servers, properties)).isEqualTo(Code.OK);
            assertThat(new SaslUser("app", MISTYPED).outcome(servers, properties))
                    .isNotEqualTo(Code.OK);
            assertThat(new SaslUser("nobody", MISTYPED).outcome(servers, properties))
                    .isNotEqualTo(Code.OK);
        }
        try (ZooKeeper admin = new SaslUser("admin", ADMIN).connect(ensemble.clients(), Map.of())) {
            admin.addAuthInfo("digest", ("app:" + OWN_DIGEST).getBytes(UTF_8));
            admin.create("/its", new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        }
        try (ZooKeeper admin = new SaslUser("admin", ADMIN).connect(ensemble.clients(), Map.of())) {
            admin.exists("/its", false);
            admin.addAuthInfo("nonsense", NO_SCHEME.getBytes(UTF_8));
            await().atMost(TestEnsemble.DEADLINE).until(() -> ensemble.sum("arkeeper_failed_logins_total") > 0);
        }
    }

    /** Returns the certificate whose key is rejected last. */
    private Issued aCertificateIsReplacedAndOthersAreRefused() {
        String former = ensemble.pods()
                .release()
                .configMaps()
                .get("Secret zk-zookeeper-tls")
                .get("ca.crt");
        String authorities = former + house.certificate();
        Issued good = plant("the next key", house.issue(HOST));
        swap(good.certificate(), good.key(), authorities);
        awaitEach("arkeeper_tls_material_adopted_total", 1);
        Issued other = plant("the key of another certificate", house.issue(HOST));
        List<String> bad = List.of(
                TestAuthority.pem("PRIVATE KEY", NO_KEY.getBytes(UTF_8)),
                TestAuthority.pem("ENCRYPTED PRIVATE KEY", NO_KEY.getBytes(UTF_8)),
                NO_KEY,
                other.key());
        for (int i = 0; i < bad.size(); i++) {
            swap(good.certificate(), bad.get(i), authorities);
            awaitEach("arkeeper_tls_material_refusals_total", i + 1);
        }
        return other;
    }

    private Issued plant(String name, Issued issued) {
        planted.key(name, issued.key());
        return issued;
    }

    private void swap(String certificate, String key, String authorities) {
        ensemble.pods().change(Map.of("tls.crt", certificate, "tls.key", key, "ca.crt", authorities));
    }

    private void awaitEach(String metric, double value) {
        for (PodStatus pod : ensemble.statuses()) {
            await("%s of %s is %.0f".formatted(metric, pod.pod(), value))
                    .atMost(TestEnsemble.DEADLINE)
                    .until(() -> MetricsPage.of(pod.address()).sum(metric) == value);
        }
    }

    private void usersAreRefused() {
        ensemble.pods().change(Map.of("app", TOO_SHORT));
        ensemble.pods().change(Map.of("member", TOO_SHORT));
        awaitEach("arkeeper_auth_material_refusals_total", 2);
    }

    private void secretsAreFixed() {
        Issued last = plant("the last key", house.issue(HOST));
        swap(last.certificate(), last.key(), house.certificate());
        ensemble.pods().change(Map.of("app", NEXT_USER, "member", MEMBER));
        awaitEach("arkeeper_tls_material_adopted_total", 2);
        awaitEach("arkeeper_tls_material_refused", 0);
        awaitEach("arkeeper_auth_warnings", 0);
    }

    /** Kills the leader and stops the next one cleanly; both restart with the Secrets that are mounted now. */
    private void anotherMemberLeads() {
        String former = ensemble.leader();
        ensemble.pods().kill(former);
        String next = ensemble.leaderOtherThan(former);
        ensemble.awaitReady();
        ensemble.stop(next);
        ensemble.pods().start(next);
        ensemble.awaitReady();
    }

    private void assertIsWhereItIsMounted(String file, String secret) throws IOException {
        Path mounted = home.resolve("pods").resolve(ensemble.pod(0)).resolve(file);
        assertThat(planted.in(Files.readString(mounted, ISO_8859_1)))
                .as("what the search finds in %s", mounted)
                .isNotEmpty();
        assertThat(mounted).hasContent(secret);
    }

    private void askAll(String when) throws Exception {
        for (PodStatus pod : ensemble.statuses()) {
            String prefix = pod.pod() + ", " + when + ": ";
            for (String path : OPEN) {
                said.put(
                        prefix + path,
                        HttpGet.from(pod.address(), Target.HTTP.port(), path, QUESTION)
                                .body());
            }
            for (String path : CONTROL) {
                said.put(
                        prefix + "controlPort" + path,
                        HttpGet.from(pod.address(), CONTROL_PORT, path, QUESTION)
                                .body());
            }
            said.put(
                    prefix + "/write",
                    HttpGet.send(pod.address(), CONTROL_PORT, MemberRequest.post("/write", "", QUESTION))
                            .body());
            for (String path : List.of("/api/v1/member", "/api/v1/ensemble")) {
                String answer = secure(pod.address(), path);
                assertThat(answer).startsWith("HTTP/1.1 200");
                said.put(prefix + "httpsPort" + path, answer);
            }
            for (String word : WORDS) {
                said.put(prefix + word, word(pod.address(), word));
            }
            assertThat(said.get(prefix + "envi")).contains("java.class.path");
            assertThat(said.get(prefix + "conf")).contains("clientPort");
            assertThat(said.get(prefix + "/metrics")).contains("arkeeper_");
            process(prefix, pod.process().orElseThrow());
        }
        for (String format : List.of("table", "json")) {
            said.put("status -o " + format + ", " + when, status(format));
        }
        said.put("doctor, " + when, doctor());
    }

    private String secure(String address, String path) throws IOException {
        try (SSLSocket socket =
                new TlsCaller(house.context(house.issue(HOST))).handshake(address, Target.HTTPS, "TLSv1.3")) {
            socket.getOutputStream()
                    .write("GET %s HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"
                            .formatted(path)
                            .getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private static String word(String address, String word) throws IOException {
        try (Socket socket = new Attacker().connect(address, Target.CLIENT)) {
            socket.setSoTimeout(Math.toIntExact(QUESTION.toMillis()));
            socket.getOutputStream().write(word.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private void process(String prefix, ProcessId process) throws IOException {
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        for (String file : List.of("cmdline", "environ", "comm", "maps")) {
            said.put(prefix + file, Files.readString(proc.resolve(file), ISO_8859_1));
        }
        assertThat(said.get(prefix + "environ")).contains("ARKEEPER_AUTH_USERS=");
        assertThat(said.get(prefix + "cmdline")).contains("io.arkeeper.member.Main");
    }

    /** The output of the command, which finds the members by the file that {@code up} would write. */
    private String status(String format) throws Exception {
        new Instance(
                        "zk",
                        "test",
                        new Subnet(211),
                        Optional.of(ProcessId.of(ProcessHandle.current())),
                        InstantSource.system().instant(),
                        3,
                        ensemble.pods().release().template().ports(),
                        ensemble.pods().release().minAvailable(),
                        ensemble.statuses())
                .write(ensemble.pods().directory().instanceFile());
        return Tool.ofJdk("java")
                .arguments("-cp", Checkout.cli() + "/lib/*", "io.arkeeper.cli.Main", "status", "zk", "-o", format)
                .without(_ -> true)
                .with(Map.of("XDG_STATE_HOME", left.resolve("state").toString()))
                .ok();
    }

    private String doctor() {
        try (PodsAsCluster cluster =
                new PodsAsCluster(ensemble.manifest(), ensemble::statuses, ensemble.pods()::address)) {
            return Doctor.examine(
                            new EnsembleSnapshotReader(cluster, "here", "test", "zk", InstantSource.system()).read())
                    .stream()
                    .map(finding -> finding.sentence() + "\n" + finding.advice())
                    .collect(Collectors.joining("\n"));
        }
    }

    private List<String> findings() throws IOException {
        List<String> findings = new ArrayList<>();
        said.forEach((where, text) -> look(where, text, findings));
        int searched = 0;
        try (Stream<Path> files = Files.walk(left)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> !isMounted(file))
                    .toList()) {
                look(file.toString(), Files.readString(file, ISO_8859_1), findings);
                searched++;
            }
        }
        assertThat(searched).as("files that were searched").isGreaterThan(20);
        System.out.printf("%d answers and %d files were searched%n", said.size(), searched);
        return findings;
    }

    private boolean isMounted(Path file) {
        Path pods = home.resolve("pods");
        return file.startsWith(pods)
                && MOUNTED.contains(pods.relativize(file).getName(1).toString());
    }

    private void look(String where, String text, List<String> findings) {
        for (String secret : planted.in(text)) {
            findings.add(
                    "%s in %s: %s".formatted(secret, where, planted.around(text).orElse("")));
        }
    }
}
