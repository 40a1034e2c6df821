package io.arkeeper.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.json.Tree;
import io.arkeeper.testing.OtherPrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.jr.ob.JSON;

/** Debian's Chromium without a window, through the W3C WebDriver protocol. */
final class Browser implements AutoCloseable {
    // Keys, as the protocol numbers them
    static final String TO_THE_END = "\uE009\uE010\uE000";
    static final String ALL = "\uE009a\uE000";
    static final String ESCAPE = "\uE00C";
    static final String TO_THE_START = "\uE009\uE011\uE000";
    static final String END = "\uE010";
    static final String RIGHT = "\uE014";
    static final String DOWN = "\uE015";
    static final String BACKSPACE = "\uE003";
    static final String DELETE = "\uE017";
    static final String SHIFT_ENTER = "\uE008\uE007\uE000";

    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final String ELEMENT = "element-6066-11e4-a52e-4f735466cecf"; // fixed by the protocol

    private final HttpClient http = HttpClient.newHttpClient();
    private final Process driver;
    private final String session;

    Browser(Path profile) throws IOException {
        Map<String, Object> options = Map.of(
                "binary",
                OtherPrograms.require("chromium").toString(),
                "args",
                List.of(
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--hide-scrollbars",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--no-proxy-server",
                        "--user-data-dir=" + profile));
        driver = new ProcessBuilder(OtherPrograms.require("chromedriver").toString(), "--port=0")
                .redirectErrorStream(true)
                .start();
        String started = driver.inputReader()
                .lines()
                .filter(line -> line.contains("started successfully"))
                .findFirst()
                .orElseThrow();
        String sessions = "http://127.0.0.1:%s/session".formatted(started.replaceAll("[^0-9]", ""));
        Object created = post(
                sessions,
                Map.of(
                        "capabilities",
                        Map.of(
                                "alwaysMatch",
                                Map.of(
                                        "goog:chromeOptions",
                                        options,
                                        "goog:loggingPrefs",
                                        Map.of("browser", "SEVERE")))));
        session = sessions + "/" + Tree.of("session", created).requiredText("sessionId");
        resize(1280, 860);
    }

    void open(String address) {
        post(session + "/url", Map.of("url", address));
    }

    /** The keys that press this letter with Ctrl. */
    static String control(char letter) {
        return "\uE009" + letter + "\uE000";
    }

    /** Types into whatever has the focus. */
    void press(String keys) {
        String focused =
                Tree.of("the focus", evaluate("document.activeElement")).requiredText(ELEMENT);
        post(session + "/element/" + focused + "/value", Map.of("text", keys));
    }

    void resize(int width, int height) {
        devTools(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    Object evaluate(String expression, Object... arguments) {
        return post(session + "/execute/sync", Map.of("script", "return " + expression, "args", List.of(arguments)));
    }

    /** The visible text of the first match; empty text if there is none. */
    String text(String selector) {
        return evaluate("document.querySelector(arguments[0])?.innerText ?? ''", selector)
                .toString();
    }

    /** Of all matches. */
    List<String> texts(String selector) {
        return ((List<?>) evaluate(
                        "[...document.querySelectorAll(arguments[0])].map((each) => each.innerText)", selector))
                .stream().map(Object::toString).toList();
    }

    void downloadTo(Path folder) {
        devTools("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
    }

    /** @param zone empty for the machine's */
    void inZone(String zone) {
        devTools("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    /** Types into the editor, once that has taken the focus. */
    void edit(String keys) {
        await("the editor")
                .atMost(DEADLINE)
                .until(() -> texts(".CodeMirror-focused").size() == 1);
        press(".CodeMirror textarea", keys);
    }

    /** Sets a field whose keys depend on the browser's language, as that for a date. */
    void set(String selector, String value) {
        await(selector).atMost(DEADLINE).until(() -> !texts(selector).isEmpty());
        evaluate("document.querySelector(arguments[0]).value = arguments[1]", selector, value);
    }

    void awaitText(String selector, String... parts) {
        await(selector)
                .atMost(DEADLINE)
                .untilAsserted(
                        () -> assertThat(text(selector)).as(() -> text("body")).contains(parts));
    }

    void click(String selector) {
        await(selector).atMost(DEADLINE).untilAsserted(() -> post(element(selector) + "/click", Map.of()));
    }

    /** Replaces the text of a field. A line end presses Enter. */
    void type(String selector, String text) {
        await(selector).atMost(DEADLINE).untilAsserted(() -> post(element(selector) + "/clear", Map.of()));
        press(selector, text);
    }

    void press(String selector, String keys) {
        post(element(selector) + "/value", Map.of("text", keys));
    }

    /** Failures of scripts and refusals by the Content-Security-Policy, since the last call. */
    List<String> errors() {
        return Tree.of("log", Map.of("entries", post(session + "/se/log", Map.of("type", "browser"))))
                .trees("entries")
                .stream()
                .filter(entry -> !entry.requiredText("source").equals("network"))
                .map(entry -> entry.requiredText("message"))
                .toList();
    }

    /** Into {@code target/screenshots}, for a look after a change of the pages. */
    void screenshot(String name) throws IOException {
        String image = Tree.of("screenshot", devTools("Page.captureScreenshot", Map.of("captureBeyondViewport", true)))
                .requiredText("data");
        Files.write(
                Files.createDirectories(Path.of("target", "screenshots")).resolve(name + ".png"),
                Base64.getDecoder().decode(image));
    }

    private Object devTools(String command, Map<String, ?> parameters) {
        return post(session + "/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    private String element(String selector) {
        return session + "/element/"
                + Tree.of(selector, post(session + "/element", Map.of("using", "css selector", "value", selector)))
                        .requiredText(ELEMENT);
    }

    private Object post(String address, Map<String, ?> body) {
        try {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(URI.create(address))
                            .POST(HttpRequest.BodyPublishers.ofString(JSON.std.asString(body)))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            return JSON.std.mapFrom(answer.body()).get("value");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(driver.descendants(), Stream.of(driver.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        driver.onExit().join();
        http.close();
    }
}
