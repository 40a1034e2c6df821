package io.arkeeper.cli.command.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.EarlierLogins;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.TestAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** With the real chart, and a fake cluster whose members get a changed Secret when their pod changes. */
final class ApplicationSecretCommandIT {

    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final String SECRETS = "/api/v1/namespaces/prod/secrets/";
    private static final String OWN = "myzk-zookeeper-applications";
    private static final String SOLR = "applications: {solr: {path: /apps/solr, readers: [monitor, a@EXAMPLE.COM]}}";
    private static final String PASSWORD = "correct \"horse\" \\ 1";
    private static final List<String> PODS = List.of("myzk-zookeeper-0", "myzk-zookeeper-1", "myzk-zookeeper-2");
    private static final String SERVERS = "myzk-zookeeper-0.myzk-zookeeper-headless.prod.svc.cluster.local:2181,"
            + "myzk-zookeeper-1.myzk-zookeeper-headless.prod.svc.cluster.local:2181,"
            + "myzk-zookeeper-2.myzk-zookeeper-headless.prod.svc.cluster.local:2181";
    private static final String SERVICE =
            ",myzk-zookeeper.prod.svc.cluster.local:2181".repeat(6).substring(1);

    @TempDir
    private Path state;

    private FakeCluster cluster;
    private boolean reportOnly;
    private int znodes;
    private String paths = "[]";

    private void install(String... values) {
        String manifest =
                new ChartRenderer(CHART, Optional.empty()).render("myzk", "prod", new ChartValues(List.of(values)));
        cluster = FakeCluster.installed(new HelmSecret(1, "deployed", FakeCluster.NOW, Map.of(), manifest))
                .whenAPodChanges(pod -> deliver(pod, Map.of()));
        deliver();
    }

    private void deliver() {
        PODS.forEach(pod -> deliver(pod, Map.of()));
    }

    private void deliver(String pod, Map<String, Integer> connections) {
        List<Map<String, Object>> logins = Stream.of(OWN, "people")
                .flatMap(secret -> entries(secret).keySet().stream())
                .map(login -> Map.<String, Object>of("name", login, "connections", connections.getOrDefault(login, 0)))
                .toList();
        cluster.saying(pod, ApplicationsReport.PATH, new HttpGet.Answer(200, """
                {"applications": [{"name": "solr", "path": "/apps/solr", "readers": ["monitor", "a@EXAMPLE.COM"],
                  "paths": %s, "reportOnly": %s, "znodes": %d, "bytes": 10, "connections": %d}], "logins": %s}
                """.formatted(
                        paths, reportOnly, znodes, connections.getOrDefault("solr", 0), JsonText.of(logins))));
    }

    private void store(String secret, Map<String, String> passwords) {
        Map<String, String> data = new TreeMap<>();
        passwords.forEach((login, text) -> data.put(login, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
        String version = Integer.toString(data.hashCode());
        cluster.put(
                SECRETS + secret,
                JsonText.of(Map.of("metadata", Map.of("name", secret, "resourceVersion", version), "data", data)));
    }

    private Map<String, String> entries(String secret) {
        Map<String, String> entries = new TreeMap<>();
        cluster.get(SECRETS + secret)
                .ifPresent(found -> found.textsByKey("data")
                        .forEach((key, value) ->
                                entries.put(key, new String(Base64.getDecoder().decode(value), UTF_8))));
        return entries;
    }

    private Run run(String... words) {
        List<String> all = new ArrayList<>(List.of("application", "secret"));
        all.addAll(List.of(words));
        return Run.of(Run.withCluster(state, cluster, ""), all.toArray(String[]::new));
    }

    private static Tree secret(Run run) {
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        return Tree.of("Secret", new Load(LoadSettings.builder().build()).loadFromString(run.out()));
    }

    private static Map<String, String> printed(Run run) {
        return secret(run).textsByKey("stringData");
    }

    @Test
    void clientsOutsideTheClusterGetKeysOfTheirOwn_onceTheLoadBalancerHasAnAddress() {
        install(SOLR, "service: {type: LoadBalancer}");

        Run early = run("solr");
        cluster.edited(
                "/api/v1/namespaces/prod/services/myzk-zookeeper",
                "status",
                "loadBalancer",
                Map.of("ingress", List.of(Map.of("ip", "192.0.2.1"))));

        assertThat(printed(early)).doesNotContainKeys("external-connect-string", "external-servers");
        assertThat(early.err()).contains("the load balancer of myzk-zookeeper has no address yet");
        assertThat(printed(run("solr")))
                .containsEntry("external-connect-string", "192.0.2.1:2181/apps/solr")
                .containsEntry("external-servers", "192.0.2.1:2181")
                .containsEntry("servers", SERVERS);
    }

    @Test
    void theFirstRunCreatesThePassword_andTheNextPrintsTheSame() {
        install(SOLR);

        Run first = run("solr");

        String password = entries(OWN).get("solr");
        assertThat(password).matches("[0-9a-f]{40}");
        assertThat(secret(first).requiredText("type")).isEqualTo("servicebinding.io/zookeeper");
        assertThat(secret(first).textsByKey("metadata")).isEqualTo(Map.of("name", "solr-myzk-zookeeper"));
        assertThat(printed(first))
                .containsEntry("type", "zookeeper")
                .containsEntry("uri", "zookeeper://myzk-zookeeper.prod.svc.cluster.local:2181/apps/solr")
                .containsEntry("connect-string", SERVICE + "/apps/solr")
                .containsEntry("servers", SERVERS)
                .containsEntry("username", "solr")
                .containsEntry("password", password)
                .containsEntry("digest", "solr:" + password)
                .doesNotContainKey("ca.crt");
        assertThat(first.err())
                .contains("myzk-zookeeper-2 does not have the password of solr")
                .contains("all members accept solr, and confine it to /apps/solr")
                .doesNotContain(password);
        assertThat(run("solr").out()).isEqualTo(first.out());
    }

    @Test
    void theSecretInTheManual_isWhatTheCommandPrints() {
        ManualPage page = ManualPage.of("applications.md");
        install(SOLR);
        store(OWN, Map.of("solr", PASSWORD));
        deliver();

        String beginning = run("solr")
                .out()
                .replace(".prod.", ".zk.")
                .replace("/apps/solr", "/solr")
                .replaceFirst("(?s)  connect-string: .*", "  ...\n");

        assertThat(page.blocks("console")).contains("$ arkeeper application secret solr -n zk\n" + beginning);
        assertThat(ManualPage.code(page.section("## The Secret").text().replaceAll("(?s)```.*?```", "")))
                .containsAll(printed(run("solr")).keySet().stream()
                        .filter(key -> !beginning.contains("  " + key + ":"))
                        .toList());
    }

    @Test
    void aPasswordOfAnotherRun_isNotOverwritten() {
        install(SOLR);
        store(OWN, Map.of("monitor", PASSWORD));
        cluster.beforeASecretChanges(() -> {
            store(OWN, Map.of("monitor", PASSWORD, "solr", PASSWORD));
            deliver();
        });

        assertThat(printed(run("solr"))).containsEntry("password", PASSWORD);
        assertThat(entries(OWN)).containsEntry("solr", PASSWORD);
    }

    @Test
    void aPasswordOfAuthUsersIsUsed_butNeverRemoved() {
        install(SOLR, "auth: {users: {existingSecret: people}}");
        store("people", Map.of("solr", PASSWORD + "\n"));
        deliver();

        assertThat(printed(run("solr")).get("jaas.conf"))
                .endsWith("username=\"solr\" password=\"correct \\\"horse\\\" \\\\ 1\"; };\n");
        assertThat(entries(OWN)).isEmpty();

        store(OWN, Map.of("solr.2", PASSWORD));
        deliver();
        Run removal = run("solr", "--remove-old-passwords");
        assertThat(removal.exitCode()).isEqualTo(ExitCode.NO_SPARE);
        assertThat(removal.err()).contains("it is in your Secret people of auth.users; remove it there");
    }

    @Test
    void aLoginThatMembersStillHaveFromADeletedSecret_getsNoOtherPassword() {
        install(SOLR);
        store(OWN, Map.of("solr", PASSWORD));
        deliver();
        cluster.withoutSecret(OWN);

        assertThat(run("solr", "--timeout", "0").exitCode()).isEqualTo(ExitCode.TOO_LATE);
        assertThat(entries(OWN)).containsOnlyKeys("solr.2");
    }

    @Test
    void theChartsCertificateIsIncluded_butNeverTheMembersKey() {
        install(SOLR, "tls: {enabled: true}");
        store(OWN, Map.of("monitor", PASSWORD));
        deliver();
        Map<String, String> client = entries("myzk-zookeeper-tls-client");

        assertThat(printed(run("monitor")))
                .containsEntry("connect-string", SERVICE.replace(":2181", ":2281"))
                .containsEntry("ca.crt", client.get("ca.crt"))
                .containsEntry("private-key", client.get("tls.key"))
                .containsEntry("keystore.pem", client.get("tls.crt") + client.get("tls.key"))
                .doesNotContainKey("path");

        store("myzk-zookeeper-tls", Map.of("ca.crt", "another CA", "tls.key", "the members' key"));
        Run otherCa = run("monitor");
        assertThat(printed(otherCa)).containsEntry("ca.crt", "another CA").doesNotContainKey("keystore.pem");
        assertThat(otherCa.out()).doesNotContain("the members' key");
        assertThat(otherCa.err()).contains("warning: tls.clientAuth is need");
    }

    @Test
    void aCertificateWithoutTheServicesName_leavesTheMembersNamesAsConnectString() {
        install(SOLR, "tls: {enabled: true, existingSecret: own, clientAuth: want}");
        TestAuthority ca = new TestAuthority("CA", Instant.parse("2020-01-01T00:00:00Z"), Duration.ofDays(36_500));
        String members = "*.myzk-zookeeper-headless.prod.svc.cluster.local";
        store(
                "own",
                Map.of("ca.crt", ca.certificate(), "tls.crt", ca.issue(members).certificate()));

        Run without = run("solr");
        store(
                "own",
                Map.of(
                        "ca.crt",
                        ca.certificate(),
                        "tls.crt",
                        ca.issue(members, "*.prod.svc.cluster.local").certificate()));
        Run with = run("solr");

        assertThat(printed(without)).containsEntry("connect-string", SERVERS.replace(":2181", ":2281") + "/apps/solr");
        assertThat(without.err()).contains("lacks the name myzk-zookeeper.prod.svc.cluster.local");
        assertThat(printed(with)).containsEntry("connect-string", SERVICE.replace(":2181", ":2281") + "/apps/solr");
        assertThat(with.err()).doesNotContain("lists the members");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{metadata: {name: zk}}", "{spec: {sessionAffinity: ClientIP}}"})
    void aServiceThatIsRenamedOrKeepsAClientAtOnePod_leavesTheMembersNames(String merged) {
        install(SOLR, "merge: {clientService: %s}".formatted(merged));

        Run run = run("solr");

        assertThat(printed(run)).containsEntry("connect-string", SERVERS + "/apps/solr");
        assertThat(run.err()).contains("the Service myzk-zookeeper is missing or has sessionAffinity");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itWarnsOfADeadNode_unlessMembersTakeThatOutOfTheService(boolean marks) {
        install(SOLR, "rbac: {markUnreachable: %s}".formatted(marks));

        assertThat(run("solr").err().contains("set rbac.markUnreachable=true")).isEqualTo(!marks);
    }

    @Test
    void withKerberos_theConnectStringHasTheMembersNames() {
        install(SOLR, "auth: {kerberos: {keytabSecret: k, krb5Conf: c, principal: zookeeper/_HOST@EXAMPLE.COM}}");

        assertThat(printed(run("solr"))).containsEntry("connect-string", SERVERS + "/apps/solr");
    }

    @Test
    void anExpiredCertificateIsNotPrinted_andNoPasswordIsCreated() {
        install(SOLR, "tls: {enabled: true}");
        Instant start = Instant.parse("2020-01-01T00:00:00Z");
        TestAuthority ca = new TestAuthority("CA", start, Duration.ofDays(3650));
        TestAuthority.Issued expired = ca.issue(start, Duration.ofDays(1), "client");
        store("myzk-zookeeper-tls", Map.of("ca.crt", ca.certificate()));
        store(
                "myzk-zookeeper-tls-client",
                Map.of("ca.crt", ca.certificate(), "tls.crt", expired.certificate(), "tls.key", expired.key()));

        Run run = run("solr");

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("expired at 2020-01-02T00:00:00Z", "Renew it with 'arkeeper upgrade myzk");
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void nothingIsPrintedOrClaimed_whileAMemberDoesNotEnforce() {
        install(SOLR);
        store(OWN, Map.of("solr", PASSWORD));
        reportOnly = true;
        deliver();
        cluster.silent(PODS.get(0))
                .saying(PODS.get(0), ApplicationsReport.PATH, new HttpGet.Answer(0, "no answer"))
                .failingExactly(
                        "/api/v1/namespaces/prod/pods/" + PODS.get(2),
                        new ClusterFailure(ClusterFailure.Kind.FORBIDDEN, 403, "may not patch pods"));

        Run run = run("solr", "--timeout", "0");

        assertThat(run.exitCode()).isEqualTo(ExitCode.TOO_LATE);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .contains("myzk-zookeeper-0 does not answer")
                .contains("myzk-zookeeper-2 does not have the current entry of solr")
                .doesNotContain("confine it");
    }

    @Test
    void noPasswordIsCreated_whileAMemberIsOld() {
        install(SOLR);
        cluster.reporting(PODS.get(1), Map.of("version", "0.5.0"));

        Run run = run("solr");

        assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("older than 0.6.0: myzk-zookeeper-1 (0.5.0)");
        assertThat(entries(OWN)).isEmpty();
    }

    @Test
    void anEntryThatOnlyReports_isNotCalledConfined() {
        reportOnly = true;
        install(SOLR, "applications: {solr: {mode: report}}");
        store(OWN, Map.of("solr", PASSWORD));
        deliver();

        assertThat(run("solr").err()).contains("solr has mode: report").doesNotContain("confine it to");
    }

    @Test
    void anApplicationThatMovesIn_getsNoChrootUnlessTheUserConfirmsIt() {
        reportOnly = true;
        znodes = 7;
        install(SOLR, "applications: {solr: {mode: report}}");
        PODS.forEach(pod -> cluster.saying(pod, EarlierLogins.PATH, new HttpGet.Answer(200, """
                {"applications": [{"name": "solr", "znodes": 3, "example": "/apps/solr/a", "logins": ["digest:zk_admin"]}]}
                """)));

        Run refused = run("solr");

        assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err())
                .contains("no data in /apps/solr/apps/solr", "path: null, paths: [/apps/solr]", "--chroot");
        assertThat(cluster.done()).isEmpty();

        Run confirmed = run("solr", "--chroot");

        assertThat(printed(confirmed)).containsEntry("connect-string", SERVICE + "/apps/solr");
        assertThat(confirmed.err())
                .containsSubsequence(
                        "3 znodes, such as /apps/solr/a, allow digest:zk_admin more than the login solr",
                        "their processes without it get NoAuth",
                        "created the password");

        deliver(PODS.get(1), Map.of("solr", 1));
        assertThat(run("solr").exitCode())
                .as("a client with the login may have it from auth.users, and no chroot")
                .isEqualTo(ExitCode.BAD_INPUT);
    }

    @Test
    void theFirstSecretForExistingData_warnsOfItsChroot() {
        znodes = 7;
        install(SOLR, "rbac: {markUnreachable: true}");

        assertThat(run("solr").err()).contains("warning: /apps/solr has znodes");
        assertThat(run("solr").err()).doesNotContain("warning");
    }

    @Test
    void anEntryWithPaths_hasNoChroot() {
        reportOnly = true;
        znodes = 7;
        paths = "[\"/apps/solr\", \"/more\"]";
        install("applications: {solr: {paths: [/apps/solr, /more], readers: [monitor, a@EXAMPLE.COM], mode: report}}");

        Run run = run("solr");

        assertThat(run.err()).contains("connect-string has no chroot");
        assertThat(printed(run))
                .containsEntry("connect-string", SERVICE)
                .containsEntry("uri", "zookeeper://myzk-zookeeper.prod.svc.cluster.local:2181")
                .containsEntry("path", "/apps/solr");
    }

    @Test
    void oldPasswordsAreRemoved_onlyWhenNoMemberCanHaveAClientWithOne() {
        install(SOLR);
        store(OWN, Map.of("solr", PASSWORD, "solr.9", PASSWORD, "monitor", PASSWORD));
        assertThat(printed(run("solr", "--new-password"))).containsEntry("username", "solr.10");

        deliver(PODS.get(1), Map.of("solr.9", 2, "solr.10", 1));
        Run used = run("solr", "--remove-old-passwords");
        cluster.saying(PODS.get(1), ApplicationsReport.PATH, new HttpGet.Answer(0, "no answer"));
        Run silent = run("solr", "--remove-old-passwords");

        assertThat(List.of(used, silent)).allMatch(run -> run.exitCode() == ExitCode.NO_SPARE);
        assertThat(used.err()).contains("myzk-zookeeper-1 has connections with the login solr.9: 2");
        assertThat(silent.err()).contains("myzk-zookeeper-1 does not answer");
        assertThat(entries(OWN)).hasSize(4);

        deliver(PODS.get(1), Map.of("solr.10", 3));
        Run removal = run("solr", "--remove-old-passwords");

        assertThat(removal.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(removal.err()).contains("myzk-zookeeper-0 still accepts solr");
        assertThat(removal.out()).isEmpty();
        assertThat(entries(OWN)).containsOnlyKeys("monitor", "solr.10");
    }

    @Test
    void whatMembersWouldNotAccept_isRefusedBeforeAnythingChanges() {
        install(SOLR);

        Run unknown = run("kafka");
        Run principal = run("a@EXAMPLE.COM");
        store(OWN, Map.of("monitor", "short"));
        Run weak = run("solr");

        assertThat(List.of(unknown, principal, weak)).allMatch(run -> run.exitCode() == ExitCode.BAD_INPUT);
        assertThat(unknown.err()).contains("it has solr", "applications: {kafka: {path: /kafka}}");
        assertThat(weak.err()).contains("the password of monitor has fewer than 12 characters");
        assertThat(cluster.done()).isEmpty();
    }
}
