package io.arkeeper.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.testing.FakeCluster;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.jr.ob.JSON;

/** What the console answers and refuses, on a fake cluster. */
final class ConsoleTest {
    private static final Path PAGES = Path.of("src/main/resources/io/arkeeper/cli/console");

    @TempDir
    private Path state;

    private final FakeCluster cluster = FakeCluster.withEnsemble();

    private CliContext context() {
        return Run.withCluster(state, cluster, "");
    }

    @Test
    void dataNeedsTheToken_aNameOfLoopback_andTheOwnOrigin() throws IOException {
        try (RunningConsole console = new RunningConsole(context())) {
            String host = "Host: " + console.host();
            String token = "Authorization: Bearer " + console.token();

            assertThat(console.send("GET /api/status", "", host, token, "Origin: http://" + console.host())
                            .text())
                    .contains("200 OK", "3 of 3 voters serve", "default-src 'none'");
            assertThat(console.send("GET /api/status", "", "Host: localhost:9000", token)
                            .status())
                    .as("through an SSH tunnel")
                    .isEqualTo(200);
            assertThat(console.send("GET /api/status", "", host).status()).isEqualTo(401);
            assertThat(console.send("GET /api/status", "", host, token + "0").text())
                    .contains("401", "the token is missing or wrong")
                    .doesNotContain("voters");
            assertThat(console.send("GET /api/status", "", "Host: localhost.example.com", token)
                            .status())
                    .isEqualTo(403);
            for (String origin : List.of("http://example.com", "http://127.0.0.1:1", "null")) {
                assertThat(console.send("GET /api/status", "", host, token, "Origin: " + origin)
                                .text())
                        .contains("403", "another origin");
            }
        }
    }

    @Test
    void pagesNeedTheTokenOnce_andTheirCookieOpensNoData() throws IOException {
        try (RunningConsole console = new RunningConsole(context())) {
            String host = "Host: " + console.host();
            String page =
                    console.send("GET /?token=" + console.token(), "", host).text();
            String cookie = "Cookie: a=b; " + page.replaceFirst("(?si).*Set-Cookie: ([^;]*).*", "$1");

            assertThat(page).contains("<title>").doesNotContain(console.token());
            assertThat(console.send("GET /", "", host).status()).isEqualTo(401);
            assertThat(console.send("GET /?token=0", "", host, cookie).status()).isEqualTo(401);
            assertThat(console.send("GET /api/status", "", host, cookie).status())
                    .isEqualTo(401);
            for (String file : List.of(
                    "/",
                    "/app.js",
                    "/lib/preact.js",
                    "/lib/uplot.js",
                    "/lib/uplot.css",
                    "/lib/codemirror.js",
                    "/lib/codemirror.css",
                    "/lib/codemirror-json.js")) {
                assertThat(console.send("GET " + file, "", host, cookie).status())
                        .as(file)
                        .isEqualTo(200);
            }
            for (String file : List.of("/Api.class", "/../console/app.js", "/none.js")) {
                assertThat(console.send("GET " + file, "", host, cookie).status())
                        .as(file)
                        .isEqualTo(404);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"write", "create", "delete", "acl", "import"})
    void withoutWriteNothingIsChanged(String change) throws IOException {
        try (RunningConsole console = new RunningConsole(context())) {
            assertThat(console.ask("POST /api/" + change, "{\"path\": \"/a\"}").text())
                    .contains("403", "start it with --write");
            assertThat(console.ask("GET /api/" + change + "?path=/a", "").status())
                    .isEqualTo(404);
            assertThat(cluster.done()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET /api/znode         |                                  | the parameter path is missing
        GET /api/top?last=soon |                                  | last is 'soon', expected a whole number
        GET /api/children?path=/&order=colour |                   | one of [name, bytes
        POST /api/create       | [                                | no JSON object
        POST /api/create       | null                             | expected a mapping
        POST /api/create       | {"path": "/a", "data": "%"}      | data is not Base64
        POST /api/write        | {"path": "/a", "data": ""}       | version is missing
        """)
    void aRequestThatCannotBeReadSaysWhy(String line, String body, String why) throws IOException {
        try (RunningConsole console = new RunningConsole(context(), "--write")) {
            assertThat(console.ask(line, Objects.requireNonNullElse(body, "")).text())
                    .contains("400", why);
            assertThat(cluster.done()).isEmpty();
        }
    }

    @Test
    void afterItsCredentialsHaveExpiredItConnectsAgain_butNeverToAnotherContext() throws IOException {
        CliContext given = context();
        AtomicReference<FakeCluster> next = new AtomicReference<>(cluster);
        CliContext cli = new CliContext(
                given.installation(), given.state(), given.input(), false, given.kubeconfigs(), _ -> next.get());
        try (RunningConsole console = new RunningConsole(cli)) {
            cluster.failing("/", new ClusterFailure(ClusterFailure.Kind.UNAUTHENTICATED, 401, "the token has expired"));
            next.set(FakeCluster.withEnsemble());
            Path kubeconfig = state.resolve("kubeconfig");
            String before = Files.readString(kubeconfig);

            assertThat(console.ask("GET /api/status", "").text()).contains("502", "the token has expired");
            Files.writeString(kubeconfig, before.replace("admin", "other"));
            assertThat(console.ask("GET /api/status", "").text())
                    .contains("502", "now lead to namespace prod of context other");
            Files.writeString(kubeconfig, before);
            assertThat(console.ask("GET /api/status", "").text()).contains("3 of 3 voters serve");
        }
    }

    @Test
    void itDoesNotStartWithoutAnEnsemble_orOnAPortInUse() throws IOException {
        assertThat(Run.of(Run.bare(state), "console").exitCode()).isEqualTo(ExitCode.NOT_RUNNING);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Run run = Run.of(context(), "console", "--port", Integer.toString(taken.getLocalPort()));

            assertThat(run.exitCode()).isEqualTo(ExitCode.CANNOT_RUN_HERE);
            assertThat(run.err()).contains("give another --port");
        }
    }

    @Test
    void eachTextAndEachFindingIsTranslated_andNoScriptWritesMarkup() throws Exception {
        StringBuilder scripts = new StringBuilder();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(PAGES, "*.js")) {
            for (Path file : files) {
                scripts.append(Files.readString(file));
            }
        }
        Map<Boolean, List<String>> translated =
                JSON.std.mapFrom(Files.readString(PAGES.resolve("zh.json"))).keySet().stream()
                        .collect(Collectors.partitioningBy(key -> key.matches("[a-z]+:\\S+")));

        assertThat(translated.get(false))
                .hasSameElementsAs(Pattern.compile("\\bt\\(\\s*'([^']*)'")
                        .matcher(scripts)
                        .results()
                        .map(text -> text.group(1))
                        .toList());
        assertThat(translated.get(true))
                .containsAll(Stream.of(FindingCode.values())
                        .flatMap(code ->
                                Stream.of("finding:", "meaning:", "advice:").map(kind -> kind + code.label()))
                        .toList());
        for (Field code : ExitCode.class.getFields()) {
            if (code.getInt(null) != ExitCode.OK) {
                assertThat(translated.get(true)).contains("exit:" + code.getInt(null));
            }
        }
        assertThat(scripts).doesNotContainIgnoringCase("innerHTML");
    }

    /** A text of three or more words in these packages counts as an error, unless it is listed here. */
    @Test
    void eachErrorOfTheDataPagesIsTranslated_withAllItsValues() throws IOException {
        Pattern notShown = Pattern.compile(
                "for %s: .*|default-src .*|.*HttpOnly.*|set the ACL of|the answer of |there is no such page");
        StringBuilder sources = new StringBuilder();
        for (String folder : List.of(
                "src/main/java/io/arkeeper/cli/console",
                "src/main/java/io/arkeeper/cli/operation/data",
                "../member/src/main/java/io/arkeeper/member/browse")) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(folder), "*.java")) {
                for (Path file : files) {
                    sources.append(Files.readString(file));
                }
            }
        }
        sources.append(Files.readString(Path.of("src/main/java/io/arkeeper/cli/ensemble/health/OldMembers.java")));
        Map<String, Object> translated = JSON.std.mapFrom(Files.readString(PAGES.resolve("zh-errors.json")));

        assertThat(translated.keySet())
                .hasSameElementsAs(Pattern.compile("//.*|/\\*(?s:.*?)\\*/|'\\\\?.'|\"((?:[^\"\\\\]|\\\\.)*+)\"")
                        .matcher(sources)
                        .results()
                        .map(literal -> literal.group(1))
                        .filter(text -> text != null && text.matches(".*\\S \\S+ \\S.*"))
                        .filter(notShown.asMatchPredicate().negate())
                        .toList());
        translated.forEach((format, text) -> {
            for (int value = 0; value < format.split("%[sd]", -1).length - 1; value++) {
                assertThat(text.toString()).contains("{" + value + "}");
            }
        });
    }
}
