package io.arkeeper.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.ensemble.ClientProcess;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.testing.FakeCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/** The pages in a real Chromium, on three real members with a backup. */
final class ConsoleIT {
    private static final String MARKUP = "<img src=x onerror=document.title='run'>";
    private static final String PASSWORD = "correct-horse-1";

    @TempDir
    private static Path state;

    private static CliContext cli;
    private static RunningConsole console;
    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        browser = new Browser(state.resolve("profile"));
        cli = Run.context(
                state,
                Path.of("..", "charts", "zookeeper").toAbsolutePath(),
                Path.of("..", "member", "target", "dist").toAbsolutePath().normalize(),
                "");
        Path users = Files.writeString(state.resolve("users"), "kafka=%s\nwriter=%<s".formatted(PASSWORD));
        assertThat(Run.of(
                                cli,
                                "up",
                                "--detach",
                                "--users",
                                users.toString(),
                                "--set",
                                "heap=96M,backup.target=file://" + state.resolve("backup"),
                                "--set",
                                "applications.kafka.path=/kafka,applications.kafka.quota.znodes=4",
                                "--set",
                                "tls.enabled=true,tls.clientAuth=want,auth.controlToken=true") // or doctor warns
                        .err())
                .isEmpty();
        console = new RunningConsole(cli, "--write");
        browser.open(console.address());
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(browser).ifPresent(Browser::close);
        Optional.ofNullable(console).ifPresent(RunningConsole::close);
        Run.of(Run.bare(state), "down");
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.errors()).isEmpty();
    }

    private static void create(String path, byte[] data) throws IOException {
        assertThat(console.ask(
                                "POST /api/create",
                                JSON.std.asString(Map.of(
                                        "path",
                                        path,
                                        "data",
                                        Base64.getEncoder().encodeToString(data))))
                        .text())
                .contains("200 OK", "result");
    }

    private static void create(String path, String text) throws IOException {
        create(path, text.getBytes(UTF_8));
    }

    private static String zk(String... command) {
        return Run.of(
                        cli,
                        Stream.concat(Stream.of("zk", "--"), Stream.of(command)).toArray(String[]::new))
                .out();
    }

    @Test
    void aLeaderThatFailsIsShown_andSoIsItsReturn() throws IOException {
        browser.open(console.view("overview"));
        browser.awaitText("#verdict", "All is well", "3 of 3 voters serve");
        assertThat(browser.evaluate("location.href").toString()).doesNotContain(console.token());
        browser.screenshot("overview");
        String leader = browser.text(".member.leader b");
        long process = cli.state().instance("myzk").orElseThrow().pods().stream()
                .filter(pod -> pod.pod().equals(leader))
                .findFirst()
                .flatMap(PodStatus::process)
                .orElseThrow()
                .pid();

        signal("STOP", process);
        try {
            browser.awaitText("#verdict", "the next loss stops writes");
            browser.awaitText("#findings", leader + ": does not answer");
            assertThat(browser.text(".member.leader b")).isNotEmpty().isNotEqualTo(leader);
            assertThat(browser.text(".member.critical")).contains(leader, "not ready");
            browser.awaitText("#requests", "of 3 members, so load may be missing", "No answer from: " + leader);
            browser.screenshot("lost-leader");
        } finally {
            signal("CONT", process);
        }
        browser.awaitText("#verdict", "All is well");
    }

    private static void signal(String name, long process) throws IOException {
        new ProcessBuilder("sh", "-c", "kill -%s %d".formatted(name, process))
                .start()
                .onExit()
                .join();
    }

    @Test
    void namesAndDataStayText() throws IOException {
        create("/odd", "{\"id\":12345678901234567890,\"html\":\"<b>x</b>\"}");
        create("/odd/" + MARKUP, "</pre><script>document.title='run'</script>");
        create("/odd/配置 #?&%+", new byte[] {(byte) 0xac, (byte) 0xed, 0, 5, 'Z', 'K'});

        browser.open(console.view("data?path=/odd"));
        browser.awaitText("#content", "\"id\": 12345678901234567890", "<b>x</b>");
        browser.click("#tree a[href*=onerror]");
        browser.awaitText("#content", "</pre><script>");
        assertThat(browser.text("#path")).contains(MARKUP);
        browser.click("#tree a[href*='%23']");
        browser.awaitText("#content", "ac ed 00 05 5a 4b", "....ZK");
        browser.screenshot("binary");
        browser.open(console.view("data?path=/&text=onerror"));
        browser.awaitText("#matches", "/odd/" + MARKUP);
        browser.open(console.view("data?path=/odd&tab=sizes"));
        browser.awaitText("#znode", "Largest znodes", MARKUP);

        assertThat(browser.evaluate("document.querySelectorAll('main img, main script, #content b').length"))
                .isEqualTo(0);
    }

    @Test
    void anEditKeepsLineEnds_andAConflictShowsBothTexts() throws IOException {
        create("/edited", "first\r\n");
        browser.open(console.view("data?path=/edited"));
        browser.click("#edit");
        browser.edit(Browser.ALL + "mine\n");
        browser.click("#confirm");
        browser.awaitText("dialog .difference", "− first", "+ mine");
        zk("set", "/edited", "theirs");

        browser.click("#confirm");

        browser.awaitText("dialog", "nothing was saved", "− theirs", "+ mine");
        browser.screenshot("conflict");
        assertThat(zk("get", "/edited")).isEqualTo("theirs\n");
        browser.click("#confirm");
        browser.awaitText("#content", "mine");
        assertThat(zk("get", "/edited")).isEqualTo("mine\r\n\n");
        assertThat(console.printed()).contains("wrote /edited");
    }

    @Test
    @Tag("long")
    void aDeleteListsWhatGoes_andTheMissingZnodeLeadsToItsRestore() throws IOException {
        create("/solr", "");
        create("/solr/state.json", "{\"shards\":2,\"router\":\"compositeId\"}");
        browser.open(console.view("data?path=/solr"));
        browser.click("#delete");
        browser.awaitText("#doomed", "/solr/state.json");
        browser.click("#confirm");
        await().atMost(Duration.ofMinutes(1)).until(() -> browser.text("#path").equals("/"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Run.of(cli, "history", "/solr/state.json").out().contains("delete"));

        browser.type("#go", "/solr/state.json\n");

        browser.awaitText("#znode", "does not exist", "delete", "\"shards\": 2");
        browser.awaitText("#changes", "/solr and the znodes below it (1)", "It brings back these znodes (2)");
        browser.screenshot("history");
        browser.click("#language");
        browser.awaitText("#changes", "/solr 及其下的 1 个 znode", "它会恢复这些 znode（2 个）");
        browser.click("#language");
        browser.awaitText("#changes", "It brings back");
        String[] words = (browser.text("#changes .command code").replace("'", "") + " --yes").split(" ");
        assertThat(Run.of(cli, Arrays.copyOfRange(words, 1, words.length)).exitCode())
                .isZero();
        assertThat(zk("get", "/solr/state.json")).contains("compositeId");
        browser.open(console.view("backup"));
        browser.click("#timeline button");
        browser.awaitText(".command", "arkeeper restore myzk --at 20");
        browser.screenshot("backup");
        browser.inZone("Asia/Shanghai");
        try {
            browser.set("#moment input", "2020-01-01T08:00:01");
            browser.click("#moment button");
            browser.awaitText("main", "2020-01-01 08:00:01 UTC+8 is in none of the periods");
            assertThat(browser.evaluate("location.hash")).isEqualTo("#/backup?at=2020-01-01T00%3A00%3A01.000Z");
        } finally {
            browser.inZone("");
        }
    }

    @Test
    @Tag("long")
    void theUndoOfAChangeNamesWhatElseItTakesBack() throws IOException {
        create("/undone", "first");
        zk("set", "/undone", "second");
        create("/undone/order", "");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Run.of(cli, "history", "/undone").out().contains("deletes 1 znode: /undone/order"));

        browser.open(console.view("data?path=/undone&tab=history&below=false"));

        browser.awaitText("#further", "deletes these znodes (1)", "/undone/order");
    }

    @Test
    @Tag("long")
    void theHistoryTakesAPeriod() throws IOException {
        create("/period", "");
        Instant between = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        await().until(() -> Instant.now().isAfter(between));
        create("/period/later", "");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Run.of(cli, "history", "/period").out().contains("/period/later"));
        browser.open(console.view("data?path=/period&tab=history"));
        browser.awaitText("#changes", "/period/later");
        assertThat(browser.texts("#changes .summary .path")).containsExactly("/period/later", "/period");

        browser.click("#periods a:last-child");
        browser.set(
                "#period [name=from]",
                LocalDateTime.ofInstant(between, ZoneId.systemDefault()).toString());
        browser.click("#period button");

        browser.awaitText("#changes", "/period/later");
        assertThat(browser.texts("#changes .summary .path")).containsExactly("/period/later");
        browser.screenshot("period");
    }

    @Test
    @Tag("long")
    void anApplicationIsNamedAndHasItsQuota_butNotForAWrongPassword() throws Exception {
        await().atMost(Duration.ofMinutes(1)).until(() -> zk("ls", "/").contains("kafka"));
        asKafka(PASSWORD, "create /kafka/topic");
        asKafka("a-wrong-password", "create /kafka/other", "create /impostor");

        assertThat(Run.of(cli, "application", "list").out().replaceAll(" +", " "))
                .contains("kafka /kafka enforce yes 1 of 4 18 B 25% yes", " as kafka /kafka/other");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(Run.of(cli, "history", "/impostor").out())
                                .contains(" as digest:kafka")
                                .doesNotContain("application"));
        assertThat(Run.of(cli, "history", "/kafka/topic").out())
                .contains(" as digest:kafka,sasl:kafka [application kafka]");
        browser.open(console.view("data?path=/kafka/topic&tab=history"));
        browser.awaitText("#changes", "application kafka");
        browser.open(console.view("clients?list=applications"));
        browser.awaitText("#lists", "/kafka", "25", "1 of 4");
        browser.screenshot("applications");
    }

    private static void asKafka(String password, String... commands) throws IOException, InterruptedException {
        String connect = JSON.std
                .mapFrom(Run.of(cli, "status", "-o", "json").out())
                .get("connect")
                .toString();
        Path input = Files.writeString(
                state.resolve("commands"),
                "addauth digest kafka:%s\n%s\nquit\n".formatted(password, String.join("\n", commands)));
        Process client = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        "../member/target/dist/lib/*",
                        "org.apache.zookeeper.ZooKeeperMain",
                        "-server",
                        connect)
                .redirectInput(input.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(client.waitFor(Duration.ofMinutes(1))).isTrue();
        } finally {
            client.destroyForcibly();
        }
    }

    @Test
    @Tag("long")
    void aSpikeLeadsToItsClient() throws IOException {
        String flood = "/flood/" + "long".repeat(50);
        create("/flood", "");
        create(flood, "");
        try (ClientProcess client = cli.local(new ReleaseName("myzk")).clientOf("myzk-zookeeper-0")) {
            client.startWriting(flood);
            await().atMost(Duration.ofMinutes(2))
                    .until(() ->
                            client.ask("write-progress", Duration.ofMinutes(1)).number("acknowledged", 0) > 1500);
            client.ask("write-stop", Duration.ofMinutes(1));
        }

        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    browser.open(console.view("overview"));
                    browser.click("#peak");
                    browser.awaitText("#lists", "Busiest clients");
                    assertThat(browser.text("#lists tbody tr")).contains("127.", "/flood");
                });
        browser.screenshot("clients");
        assertThat(browser.evaluate("document.documentElement.scrollHeight <= innerHeight"))
                .isEqualTo(true);
        browser.type("#search", "no such client");
        browser.awaitText("#lists", "Nothing in this list matches");
        browser.type("#search", "LONGLONG");
        browser.click("#lists td a.path");
        browser.awaitText("#children", "longlong");
        browser.open(console.view("overview"));
        browser.click("#requests .u-over");
        assertThat(browser.evaluate("location.hash").toString()).matches("#/clients\\?from=[0-9]+&to=[0-9]+");
    }

    @Test
    @Tag("long")
    void inChinese_dark_andNarrow_eachViewFits_andKeysLeadToIt() throws IOException {
        browser.open(console.view("overview"));
        browser.click("#theme");
        browser.click("#language");
        browser.resize(390, 800);
        try {
            browser.awaitText("#verdict", "一切正常");
            List<String> texts = List.of("没有发现问题", "ACL", "最繁忙的客户端", "时间线");
            for (int view = 1; view <= texts.size(); view++) {
                browser.press("body", Integer.toString(view));
                browser.awaitText("main", texts.get(view - 1));
                browser.screenshot("narrow-" + view);
                assertThat(browser.evaluate("document.documentElement.scrollWidth"))
                        .isEqualTo(390);
            }
        } finally {
            browser.resize(1280, 860);
            browser.click("#theme");
            browser.click("#language");
            browser.awaitText("nav", "Overview");
        }
    }

    @Test
    @Tag("long")
    void portForwardsThatEndAreOpenedAgain_andAConsoleThatEndsIsNotCalledHealthy() throws IOException {
        FakeCluster first = FakeCluster.withEnsemble();
        AtomicReference<FakeCluster> next = new AtomicReference<>(first);
        CliContext given = Run.withCluster(Files.createDirectories(state.resolve("other")), first, "");
        try (RunningConsole other = new RunningConsole(new CliContext(
                given.installation(), given.state(), given.input(), false, given.kubeconfigs(), _ -> next.get()))) {
            browser.open(other.address());
            browser.awaitText("header", "namespace prod of context admin", "Serving", "read-only");

            next.set(FakeCluster.withEnsemble()
                    .silent("myzk-zookeeper-0")
                    .silent("myzk-zookeeper-1")
                    .silent("myzk-zookeeper-2"));
            first.failing("/", new ClusterFailure(ClusterFailure.Kind.UNREACHABLE, 0, "the connection was closed"));
            browser.awaitText("#verdict", "The state is not known", "did not answer");
            next.set(FakeCluster.withEnsemble());
            browser.awaitText("#health", "Serving");
        }
        browser.awaitText(
                "main", "The console does not answer", "This page shows the state of", "The state is not known");
        browser.screenshot("no-connection");
    }
}
