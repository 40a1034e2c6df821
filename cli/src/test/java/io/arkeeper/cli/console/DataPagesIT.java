package io.arkeeper.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.jr.ob.JSON;

/** The page Data in a real Chromium, with the trees of {@code SampleTrees} on a real member. */
final class DataPagesIT {
    private static final String PASSWORD = "correct-horse-1";
    private static final String PROVIDERS = "/dubbo/org.apache.dubbo.demo.OrderService/providers";
    private static final String BLOCKS = "/clickhouse/tables/01/hits/blocks";
    private static final String NAMES = "#children td a.path";

    @TempDir
    private static Path state;

    private static CliContext cli;
    private static RunningConsole console;
    private static Browser browser;
    private static Process clients;

    @BeforeAll
    static void start() throws IOException {
        browser = new Browser(state.resolve("profile"));
        Path member = Path.of("..", "member", "target", "dist").toAbsolutePath().normalize();
        cli = Run.context(state, Path.of("..", "charts", "zookeeper").toAbsolutePath(), member, "");
        Path users = Files.writeString(state.resolve("users"), "kafka=" + PASSWORD);
        assertThat(Run.of(
                                cli,
                                "up",
                                "--detach",
                                "--users",
                                users.toString(),
                                "--set",
                                "servers=1,heap=128M,applications.kafka.path=/kafka")
                        .exitCode())
                .isZero();
        await().atMost(Duration.ofMinutes(1)).until(() -> zk("ls", "/").contains("kafka"));
        clients = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        "-cp",
                        member + "/lib/*",
                        "src/test/resources/console/SampleTrees.java",
                        JSON.std
                                .mapFrom(Run.of(cli, "status", "-o", "json").out())
                                .get("connect")
                                .toString(),
                        PASSWORD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(clients.inputReader().readLine()).isEqualTo("written");
        console = new RunningConsole(cli, "--write");
        browser.open(console.address());
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(clients).ifPresent(Process::destroyForcibly);
        Optional.ofNullable(browser).ifPresent(Browser::close);
        Optional.ofNullable(console).ifPresent(RunningConsole::close);
        Run.of(Run.bare(state), "down");
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.errors()).isEmpty();
    }

    private static String zk(String... command) {
        return Run.of(
                        cli,
                        Stream.concat(Stream.of("zk", "--"), Stream.of(command)).toArray(String[]::new))
                .out();
    }

    private static void open(String path) {
        browser.open(console.view("overview"));
        browser.open(console.view("data?path=" + URLEncoder.encode(path, UTF_8)));
        browser.awaitText("#acl", "anyone");
    }

    private static void edit(String path, String text) throws IOException {
        create(path, text);
        open(path);
        browser.click("#edit");
    }

    /** With Ctrl+S, whose first press shows the difference. */
    private static void save() {
        browser.press(Browser.control('s'));
        browser.awaitText("dialog .difference", "+");
        browser.press(Browser.control('s'));
        awaitTexts("dialog", 0);
    }

    private static void inChinese(Executable steps) throws Throwable {
        open("/");
        browser.click("#language");
        try {
            browser.awaitText("nav", "概览");
            steps.execute();
        } finally {
            browser.evaluate("localStorage.setItem('language', 'en')");
            browser.open(console.address());
            browser.awaitText("nav", "Overview");
        }
    }

    private static void change(String route, Map<String, Object> body) throws IOException {
        assertThat(console.ask("POST /api/" + route, JSON.std.asString(body)).text())
                .contains("200 OK");
    }

    private static void create(String path, String text) throws IOException {
        change("create", Map.of("path", path, "data", Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
    }

    private static Tree znode(String path) throws IOException {
        String answer = console.ask("GET /api/znode?path=" + path, "").text();
        return Tree.of(path, JSON.std.mapFrom(answer.substring(answer.indexOf("{"))))
                .tree("result");
    }

    private static String data(String path) throws IOException {
        return new String(Base64.getDecoder().decode(znode(path).requiredText("data")), UTF_8);
    }

    private static List<String> awaitTexts(String selector, int count) {
        return await(selector)
                .atMost(Duration.ofMinutes(1))
                .until(() -> browser.texts(selector), all -> all.size() == count);
    }

    @Test
    @Tag("long")
    void providersOfDubboCanBeToldApart_andAreShownDecodedOrAsStored() throws IOException {
        open(PROVIDERS);

        for (String names : List.of(NAMES, "#tree a[title^=dubbo\\%3A]")) {
            assertThat(awaitTexts(names, 4))
                    .doesNotHaveDuplicates()
                    .allMatch(name -> name.matches("dubbo://10.42.0.1[78].{0,20}….*pid=471[12]…"));
        }
        browser.awaitText("#children", "user orders", "user billing", "UTC");
        browser.screenshot("dubbo");
        browser.click(NAMES);
        browser.awaitText("#name", "订单服务", "create,cancel,find");
        browser.awaitText("#owner", "user orders");
        browser.screenshot("dubbo-provider");
        browser.click("#name .segments button:last-child");
        browser.awaitText("#name", "dubbo%3A%2F%2F10.42.0.17%3A20880");
    }

    @Test
    @Tag("long")
    void aLargeFolderIsPagedSortedAndFilteredByTheMember() throws IOException {
        open(BLOCKS);
        assertThat(awaitTexts(NAMES, 200)).doesNotHaveDuplicates();
        assertThat(awaitTexts("#tree a[title^='202612']", 200)).doesNotHaveDuplicates();
        browser.screenshot("clickhouse");

        browser.click("#next");
        browser.awaitText(NAMES, "200");
        browser.click("#next");
        awaitTexts(NAMES, 50);
        browser.click("#children [data-order=bytes]");
        browser.awaitText("#children tbody tr", "321", "4.9 KiB");
        browser.type("#filter", "018344");
        browser.awaitText("#children h3", "10 of 450");
    }

    @Test
    @Tag("long")
    void theTreeScrollsToTheChosenZnode() {
        open(BLOCKS + "/202612_17453284190654729836_9032816574920183150");

        await().atMost(Duration.ofMinutes(1)).until(() -> browser.evaluate("""
                (({ top, bottom }) => top > 0 && bottom < innerHeight)(document.querySelector('#tree [aria-current]')?.getBoundingClientRect() ?? {})"""), Boolean.TRUE::equals);
    }

    @Test
    @Tag("long")
    void aLockHasItsHolderAndWaitersInOrder_andAClientLeadsToItsOtherNodes() throws IOException {
        open("/locks/catalog");
        assertThat(awaitTexts("#children .badge", 3))
                .containsExactly("holds, to read", "holds, to read", "waits, no. 1");
        open("/locks/invoices");
        assertThat(awaitTexts("#children .badge", 3)).containsExactly("holds", "waits, no. 1", "waits, no. 2");
        assertThat(awaitTexts("#children .client small", 3))
                .containsExactly("user orders", "user billing", "user reports");
        browser.screenshot("lock");

        browser.click("#children tr:last-child .owner");

        assertThat(awaitTexts("#session td a.path", 2)).allMatch(path -> path.matches("/locks/.*0000000002"));
        browser.awaitText("#owner", "user reports");
        browser.screenshot("session");
        open("/kafka/brokers/ids/1");
        browser.awaitText("#owner", "127.", "application kafka");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            /solr/collections/books/state.json   | zlib | "replicationFactor": 2 | 78 9c
            /solr/collections/books/state.json   | zlib | 图书馆                  | 78 9c
            /solr/configs/books/synonyms.txt.gz  | gzip | television, telly      | 1f 8b
            /kafka/config/topics/orders          | JSON | "retention.ms": "6048  | 7b 22
            """)
    void dataAreShownAsPeopleReadThem_andTheSearchFindsWhatIsShown(
            String path, String form, String shown, String stored) throws IOException {
        open(path);
        browser.awaitText("#content", shown);
        assertThat(browser.text("#znode")).contains(form);
        browser.screenshot("data-" + form);
        browser.click("#znode .segments button:last-child");
        browser.awaitText("#content", "00000000  " + stored);

        browser.open(console.view("data?path=/&inData=true&text=" + URLEncoder.encode(shown, UTF_8)));

        browser.awaitText("#matches", "Found: 1 of", path);
        assertThat(browser.text("#matches .excerpt").replace(" ", "")).contains(shown.replace(" ", ""));
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            /dubbo/config/dubbo/dubbo.properties | gb18030      | 支付网关 | 23 20 d6 a7
            /dubbo/config/dubbo/site.properties  | windows-1252 | Zürich  | 63 69 74 79 3d 5a fc 72
            """)
    void dataThatAreNotUtf8AreShownInTheEncodingThatTheUserChooses_andCannotBeEdited(
            String path, String encoding, String shown, String stored) throws IOException {
        browser.evaluate("localStorage.removeItem('encoding')");
        open("/");
        open(path);
        browser.awaitText("#content", "00000000  " + stored);

        browser.click(".encoding option[value=%s]".formatted(encoding));

        browser.awaitText("#content", shown);
        browser.screenshot("data-" + encoding);
        assertThat(browser.text("#znode")).contains("Only plain text in UTF-8 can be edited");
        assertThat(browser.texts("#edit")).isEmpty();

        browser.open(console.view("data?path=/&inData=true&text=" + URLEncoder.encode(shown, UTF_8)));
        browser.awaitText("#matches", "Found: 1 of", path, shown);

        open(path);
        browser.awaitText("#content", shown);
    }

    @Test
    @Tag("long")
    void theSearchFindsDecodedNames() throws IOException {
        browser.open(console.view("data?path=/&text=" + URLEncoder.encode("application=订单", UTF_8)));

        browser.awaitText("#matches", "Found: 4 of");
        assertThat(browser.texts("#matches td a.path")).doesNotHaveDuplicates();
        browser.screenshot("search");
    }

    @Test
    @Tag("long")
    void whatCouldMisleadIsMarked() {
        open("/odd/bomb");
        browser.awaitText("#znode .notice", "Only the first 4 MiB are unpacked");
        assertThat(browser.evaluate("document.querySelector('#content').textContent.length"))
                .isEqualTo(4 << 20);
        open("/odd/damaged");
        browser.awaitText("#znode", "cannot be unpacked", "1f 8b 08", "Only plain text in UTF-8 can be edited");
        open("/odd/twin");
        browser.awaitText("#content", "admin=\\u{202e}eslaf");
        open("/odd/twin ");
        assertThat(browser.text("#path")).isEqualTo("/odd/twin␣");
        open("/");
        assertThat(browser.texts("#delete")).isEmpty();
    }

    @Test
    @Tag("long")
    void aChangeOfAnotherClientAppearsByItself() throws IOException {
        create("/changing", "before");
        open("/changing");
        browser.awaitText("#age", "as of", "UTC");

        change(
                "write",
                Map.of(
                        "path",
                        "/changing",
                        "data",
                        "YWZ0ZXI=",
                        "version",
                        0,
                        "czxid",
                        znode("/changing").requiredText("czxid")));

        browser.awaitText("#content", "after");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a\r\n  b\r\n", "a\r\n\tb\nc\rd ", "\uFEFFa\u2028\u00a0\u200b😀\n\n", "  {\n      \"a\": [1"})
    void theEditorChangesOnlyWhatIsTyped(String text) throws IOException {
        String path = "/text" + text.hashCode();
        create(path, text);
        open(path);
        browser.click("#edit");

        browser.edit(Browser.TO_THE_END + "\n}");
        browser.click("#confirm");
        browser.awaitText("dialog .difference", "+ }");
        assertThat(data(path)).as("before the second click").isEqualTo(text);
        browser.click("#confirm");

        String lineEnd = text.endsWith("\r\n") ? "\r\n" : "\n";
        await().atMost(Duration.ofMinutes(1)).until(() -> data(path), (text + lineEnd + "}")::equals);
        awaitTexts("dialog", 0);
    }

    static Stream<Arguments> lineEnds() {
        String mixed = "a=1\r\nb=2\nc";
        String cutAndPaste = Browser.ALL + Browser.control('x') + "0" + Browser.control('v');
        return Stream.of(
                Arguments.of(mixed, cutAndPaste, "0" + mixed),
                Arguments.of("a\rb\r\nc", cutAndPaste, "0a\rb\r\nc"),
                Arguments.of(mixed, Browser.control('x') + Browser.DOWN + Browser.control('v'), "b=2\na=1\r\nc"),
                Arguments.of(mixed, Browser.END + Browser.END + "0", "a=10\r\nb=2\nc"),
                Arguments.of(mixed, Browser.END + Browser.BACKSPACE + "\n", "a=\r\n\r\nb=2\nc"),
                Arguments.of(mixed, Browser.END + Browser.RIGHT + "0", "a=1\r\n0b=2\nc"),
                Arguments.of(mixed, Browser.END + Browser.DELETE, "a=1b=2\nc"),
                Arguments.of(mixed, Browser.DOWN + Browser.BACKSPACE, "a=1b=2\nc"),
                Arguments.of(mixed, Browser.END + Browser.DELETE + Browser.control('z') + "0", "a=10\r\nb=2\nc"));
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("lineEnds")
    void eachLineKeepsItsEnd(String text, String keys, String saved) throws IOException {
        String path = "/ends" + (text + keys).hashCode();
        edit(path, text);

        browser.edit(Browser.TO_THE_START + keys);
        save();

        assertThat(data(path)).isEqualTo(saved);
    }

    @Test
    @Tag("long")
    void theEditorFindsTextInLinesThatItHasNotDrawn() throws IOException {
        String filler = "key=value\r\n".repeat(400);
        edit("/long", filler + "Port[0]=1\r\n" + filler + "port[0]=2\r\n");

        browser.edit(Browser.control('f'));
        browser.press("port[0]");
        browser.awaitText("#found", "1 of 2");
        browser.awaitText(".CodeMirror-code", "Port[0]=1");
        browser.press("\n");
        browser.awaitText("#found", "2 of 2");
        browser.screenshot("find");
        browser.press("\n");
        browser.awaitText("#found", "1 of 2");
        browser.press(Browser.SHIFT_ENTER + "!");
        browser.awaitText("#found", "No match");
        browser.press(Browser.ESCAPE);
        browser.edit("host");
        save();

        assertThat(data("/long")).isEqualTo(filler + "Port[0]=1\r\n" + filler + "host=2\r\n");
    }

    @Test
    @Tag("long")
    void formattedJsonKeepsEachValue_andOnlyWhatIsTypedIsSaved() throws IOException {
        String json = "{\"id\":12345678901234567890, \"id\":1.0E+2,\"s\":\"\\u00e9\\ud800\\/\\\",{\",\"a\":[{},[7]]}\n";
        edit("/json", json);
        browser.awaitText("#content", "\"id\": 12345678901234567890,", "\"id\": 1.0E+2,", "é\\ud800\\/");

        browser.click(".editor .segments button:last-child");

        assertThat(awaitTexts(".CodeMirror-line", 11))
                .map(String::strip)
                .startsWith(
                        "{", "\"id\":12345678901234567890,", "\"id\":1.0E+2,", "\"s\":\"\\u00e9\\ud800\\/\\\",{\",");
        assertThat(browser.evaluate("document.querySelector('#confirm').disabled"))
                .isEqualTo(true);
        browser.edit(Browser.DOWN + Browser.END + "\n\"new\":1,");
        browser.screenshot("formatted");
        browser.click(".editor .segments button:first-child");
        awaitTexts(".CodeMirror-line", 2);
        save();
        assertThat(data("/json")).isEqualTo(json.replace(", ", ", \"new\":1,"));
    }

    @Test
    @Tag("long")
    void backAndReloadAskBeforeTypedTextIsLost() throws IOException {
        String reloads = "dispatchEvent(new Event('beforeunload', { cancelable: true }))";
        edit("/left", "");
        browser.awaitText("#confirm", "Show the difference");
        assertThat(browser.evaluate(reloads)).isEqualTo(true);
        browser.edit("typed");

        assertThat(browser.evaluate(reloads)).isEqualTo(false);
        browser.evaluate("history.back()");

        browser.awaitText("dialog", "Discard your changes?", "typed");
        assertThat(browser.evaluate("location.hash")).isEqualTo("#/data?path=%2Fleft");
        browser.click("#discard");
        awaitTexts("dialog", 0);
        browser.evaluate("history.back()");
        browser.awaitText("main", "Members");
    }

    @Test
    @Tag("long")
    void ctrlSCreatesAChild_andThePageGoesThereWithoutAQuestion() {
        open("/odd");
        browser.click("#create");
        browser.type("dialog [name=name]", "child\t");

        browser.edit("typed" + Browser.control('s'));

        browser.awaitText("#content", "typed");
        assertThat(browser.text("#path")).isEqualTo("/odd/child");
    }

    @Test
    void ctrlSDoesNotOverwriteTheChangeOfAnotherClient() throws IOException {
        edit("/contested", "");
        browser.edit("mine" + Browser.control('s'));
        browser.awaitText("dialog .difference", "+ mine");
        zk("set", "/contested", "theirs");
        browser.press(Browser.control('s'));
        browser.awaitText("#confirm", "Overwrite their change");

        browser.press(Browser.control('s'));

        browser.click("#cancel");
        browser.click("#discard");
        assertThat(data("/contested")).isEqualTo("theirs");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            /odd/ttl             | TTL of 86,400,000 ms | ''
            /odd/container       | container            | empty
            /odd/null            | persistent           | null
            /kafka/brokers/ids/0 | ephemeral            | ''
            """)
    void aZnodeShowsItsKind_andNullDataDifferFromEmptyData(String path, String kind, String noData) {
        open(path);

        assertThat(browser.text("#znode .facts dd")).isEqualTo(kind);
        assertThat(browser.text("#no-data")).isEqualTo(noData);
    }

    @Test
    @Tag("long")
    void theTreeMarksAZnodeOfALaterPage() throws IOException {
        for (String number : List.of("290", "449")) {
            open(BLOCKS + "/202612_17453284190654729836_9032816574920183" + number);

            browser.awaitText("#tree [aria-current]", number);
        }
        browser.screenshot("later-page");
        browser.click("#tree .more");
        awaitTexts("#tree a[title^='202612']", 401);
        browser.click("#tree .more");
        assertThat(awaitTexts("#tree a[title^='202612']", 450)).doesNotHaveDuplicates();
    }

    @Test
    @Tag("long")
    void namesInTheTreeUseItsWidth_onOneLine() throws IOException {
        String services = "#tree a[title^='com.example']";
        open("/dubbo");

        assertThat(awaitTexts(services, 3)).allMatch(name -> name.contains("…") && name.length() > 26);
        assertThat(browser.evaluate(
                        "[...document.querySelectorAll(arguments[0] + ' bdi')].every((name) => name.offsetHeight < 24)",
                        services))
                .isEqualTo(true);
        browser.screenshot("services");
        browser.evaluate("document.querySelector('#tree').style.width = '520px'");
        browser.awaitText(services, "com.example.platform.order.api.OrderCommandService");
    }

    @Test
    @Tag("long")
    void aSearchFromAHitCoversThePathOfTheFirstSearch() {
        browser.open(console.view("data?path=/solr&text=synonyms"));
        browser.click("#matches td a.path");
        browser.awaitText("#content", "television");

        browser.type("#search", "state.json\n");

        browser.awaitText("#matches", "below /solr\n", "/solr/collections/books/state.json");
    }

    @Test
    @Tag("long")
    void aNewAclEntryHasASchemeThatEachEnsembleKnows() throws IOException {
        create("/schemes", "");
        open("/schemes");
        browser.click("#edit-acl");
        browser.click("#add");

        assertThat(browser.evaluate("document.querySelector('dialog select').value"))
                .isEqualTo("digest");
        browser.click("#cancel");
        browser.click("#discard");
    }

    @Test
    @Tag("long")
    void errorsKeepTheirNames_andAreChineseOnTheChinesePages() throws Throwable {
        String name = "a`b`  $& does not exist";
        create("/" + name, "");
        open("/");
        browser.click("#create");
        browser.type("dialog [name=name]", name + "\n");
        browser.awaitText("dialog .notice", "/" + name + " exists already");

        inChinese(() -> {
            browser.click("#create");
            browser.type("dialog [name=name]", name + "\n");
            browser.awaitText("dialog .notice", "/" + name + " 已存在；没有做任何更改。");
            browser.screenshot("error-zh");
            browser.click("#cancel");
            browser.click("#edit-acl");
            browser.click("#add");
            browser.type("dialog .identity", "a:b");
            browser.type("dialog [type=password]", "test\n");
            browser.awaitText("dialog .notice", "digest 方案需要不含冒号的用户名和一个密码；没有做任何更改。");
            browser.click("#cancel");
            browser.click("#discard");
            browser.click("#import");
            browser.type("dialog [name=target]", "relative");
            browser.press("dialog [name=file]", state.resolve("users").toString());
            browser.click("#confirm");
            browser.awaitText("dialog .notice", "请求被拒绝：\n", "'relative'");
            browser.screenshot("other-error-zh");
        });
    }

    @Test
    @Tag("long")
    void findingsAreChinese_andTheEnglishSentenceFollows() throws Throwable {
        inChinese(() -> {
            browser.open(console.view("overview"));

            browser.awaitText("#findings", "但成员之间没有身份认证，因此", "→ 设置 tls.enabled=true", "Members do not authenticate");
            browser.screenshot("findings-zh");
        });
    }

    @Test
    @Tag("long")
    void anExportHasTheNameOfItsPath() throws Throwable {
        create("/配置", "");
        browser.downloadTo(state);
        inChinese(() -> {
            open("/配置");
            browser.click("#export");
            browser.click("#confirm");

            browser.awaitText("#exported", "myzk-配置.jsonl.gz");
        });
    }

    @Test
    @Tag("long")
    void theEditorWarnsOfInvalidJson_asksBeforeItDiscards_andSavesNothingUntyped() throws IOException {
        open("/solr/configs/books/solrconfig.json");
        browser.click("#edit");
        browser.edit(Browser.TO_THE_END + ",");
        browser.awaitText("#invalid", "not valid JSON");
        assertThat(browser.texts(".CodeMirror-code .CodeMirror-linenumber")).containsExactly("1", "2", "3");
        browser.screenshot("editor");

        browser.edit(Browser.ESCAPE);
        browser.awaitText("dialog", "Discard your changes?", "},");
        browser.click("#discard");
        awaitTexts("dialog", 0);

        open("/odd/null");
        browser.click("#edit");
        browser.awaitText("#confirm", "Show the difference");
        assertThat(browser.evaluate("document.querySelector('#confirm').disabled"))
                .isEqualTo(true);
    }

    @Test
    @Tag("long")
    void anAclIsEdited_andADigestThatStaysKeepsItsHash() throws IOException {
        create("/guarded", "");
        open("/guarded");
        browser.click("#edit-acl");
        browser.click("#add");
        browser.click("dialog option[value=digest]");
        browser.type("dialog .identity", "super");
        browser.type("dialog [type=password]", "test");
        browser.click("dialog .remove");
        browser.awaitText("dialog", "lose their access");
        browser.screenshot("acl");
        browser.click("#confirm");
        browser.awaitText("#acl", "super:x");

        browser.click("#edit-acl");
        browser.click("dialog [value=w]");
        browser.click("#confirm");

        browser.awaitText("#acl", "rw");
        assertThat(zk("getAcl", "/guarded")).isEqualTo("'digest,'super:D/InIHSb7yEEbrWz8b9l71RjZJU=\n: rw\n");
        assertThat(console.printed()).contains("set the ACL of /guarded").doesNotContain("test");
    }

    @Test
    @Tag("long")
    void aDeletionMarksEphemeralNodes_andListsAgainAfterAChange() throws IOException {
        open("/kafka/brokers/ids");
        browser.click("#delete");
        browser.awaitText("dialog", "/kafka/brokers/ids/2 ephemeral", "Ephemeral nodes among them: 3");
        browser.screenshot("delete");
        create("/busy", "");
        open("/busy");
        browser.click("#delete");
        browser.awaitText("#doomed", "/busy");
        create("/busy/new", "");

        browser.click("#confirm");
        browser.awaitText("dialog", "nothing was deleted", "/busy/new", "Delete these: 2");
        browser.click("#whatever");
        zk("set", "/busy/new", "changed");
        browser.click("#confirm");

        await().atMost(Duration.ofMinutes(1)).until(() -> browser.text("#path").equals("/"));
        assertThat(znode("/busy").has("path")).isFalse();
    }

    @Test
    void aSubtreeIsExportedAndImported_butNotFromADamagedFile() throws IOException {
        Path file = state.resolve("myzk-solr-collections.jsonl.gz");
        browser.downloadTo(state);
        open("/solr/collections");
        browser.click("#export");
        browser.click("#confirm");
        browser.awaitText("#exported", "has 3 znodes");
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(file));
        byte[] whole = Files.readAllBytes(file);
        Path cut = Files.write(state.resolve("cut.jsonl.gz"), Arrays.copyOf(whole, whole.length - 9));
        browser.click("#cancel");

        browser.click("#import");
        browser.type("dialog [name=target]", "/copy");
        browser.press("dialog [name=file]", cut.toString());
        browser.click("#confirm");
        browser.awaitText("dialog", "the export file is damaged");
        browser.press("dialog [name=file]", file.toString());
        browser.click("#confirm");
        browser.awaitText("#plan", "goes to /copy", "/copy/books/state.json");
        browser.screenshot("import");
        assertThat(znode("/copy").has("path")).isFalse();
        browser.click("#confirm");

        browser.awaitText("#path", "/copy");
        assertThat(znode("/copy/books/state.json").text("data"))
                .isEqualTo(znode("/solr/collections/books/state.json").text("data"))
                .isPresent();
        assertThat(console.printed()).contains("imported /copy");
        browser.click("#delete"); // the search expects each text once
        browser.click("#confirm");
        await().atMost(Duration.ofMinutes(1)).until(() -> browser.text("#path").equals("/"));
    }

    @Test
    @Tag("long")
    void inChinese_andInAnotherZone() throws IOException {
        browser.inZone("Asia/Shanghai");
        open("/locks/invoices");
        browser.click("#language");
        try {
            browser.awaitText("#children", "持有", "等待，第 2 位", "用户 reports", "UTC+8");
            browser.screenshot("lock-zh");
            for (Map.Entry<String, String> shown : Map.of(
                            PROVIDERS,
                            "临时节点所有者",
                            BLOCKS,
                            "下一页",
                            "/kafka/brokers/ids/0",
                            "应用 kafka",
                            "/solr/collections/books/state.json",
                            "解压后")
                    .entrySet()) {
                open(shown.getKey());
                browser.awaitText("#znode", shown.getValue());
                browser.screenshot(shown.getKey().split("/", -1)[1] + "-zh");
            }
        } finally {
            browser.click("#language");
            browser.awaitText("nav", "Overview");
            browser.inZone("");
        }
    }
}
