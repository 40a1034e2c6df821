package io.arkeeper.bundle.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.BlobDirectory;
import io.arkeeper.bundle.oci.Platform;
import io.arkeeper.bundle.testing.FakeRegistry;
import io.arkeeper.bundle.testing.NoJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy without content that redirects every request to the registry behind it. */
final class RedirectTest extends PushFixture {

    private static final Credentials ANN = new Credentials("ann", "s3cret");
    private static final String BASIC = "Basic " + Base64.getEncoder().encodeToString("ann:s3cret".getBytes(UTF_8));

    @TempDir
    private Path pulled;

    private final List<String> headersBehind = Collections.synchronizedList(new ArrayList<>());
    private FakeRegistry front;

    @BeforeEach
    void aFront() throws IOException {
        front = new FakeRegistry();
        registry.play(exchange -> {
            Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                    .ifPresent(headersBehind::add);
            return false;
        });
    }

    @AfterEach
    void stopFront() {
        front.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 307, 308})
    void everyRequestOfAPushAndAPullIsFollowed(int status) throws Exception {
        redirects(status, registry.host());

        pushTo(front, Optional.empty());

        assertThat(registry.manifest(REPOSITORY, TAG)).contains(image.blobs().read(image.index()));
        assertThat(front.requests())
                .extracting(request -> request.substring(0, request.indexOf(' ')))
                .contains("HEAD", "POST", "PUT", "GET");
        assertPulledFromFront();
    }

    /** It requires GET, so only reads can follow it. */
    @Test
    void seeOtherIsFollowedByAPull() throws Exception {
        push();
        redirects(303, registry.host());

        assertPulledFromFront();
    }

    private void assertPulledFromFront() throws IOException, InterruptedException {
        BlobDirectory blobs = new BlobDirectory(pulled);
        try (Registry client = client(front.host(), Optional.empty())) {
            new Pull(client, REPOSITORY, blobs).image(TAG, List.of(Platform.LINUX_AMD64));
        }
        blobs.verify(image.layers().get(1));
    }

    @Test
    void severalHopsAreFollowed() throws Exception {
        try (FakeRegistry middle = new FakeRegistry()) {
            redirects(307, middle.host());
            middle.play(exchange -> redirect(exchange, 302, registry.host()));

            pushTo(front, Optional.empty());
        }

        assertThat(registry.manifest(REPOSITORY, TAG)).isPresent();
    }

    @Test
    void anotherHostGetsNeitherPasswordNorToken() throws Exception {
        front.demand("Basic realm=\"x\"", BASIC);
        front.play(exchange -> BASIC.equals(exchange.getRequestHeaders().getFirst("Authorization"))
                && redirect(exchange, 307, registry.host()));

        pushTo(front, Optional.of(ANN));

        assertThat(registry.manifest(REPOSITORY, TAG)).isPresent();
        assertThat(headersBehind).isEmpty();
    }

    @Test
    void anotherHostThatNeedsAPasswordIsReportedAndGetsNone() {
        redirects(307, registry.host());
        registry.demand("Basic realm=\"x\"", BASIC);

        assertFails(
                () -> pushTo(front, Optional.of(ANN)),
                BundleFailure.Kind.DENIED,
                "registry %s redirects to %s, which needs a login for %s (401); passwords are not sent to other hosts: use the address %s instead"
                        .formatted(front.host(), registry.host(), REPOSITORY, registry.host()));
        assertThat(headersBehind).isEmpty();
    }

    /** As in public registries behind a proxy: anonymous clients must request a token too. */
    @Test
    void anonymousTokensOfAnotherHostAreUsed() throws Exception {
        try (FakeRegistry realm = new FakeRegistry()) {
            List<String> passwords = Collections.synchronizedList(new ArrayList<>());
            realm.play(exchange -> {
                Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                        .ifPresent(passwords::add);
                return FakeRegistry.answer(exchange, 200, "{\"token\":\"anybody\"}");
            });
            redirects(307, registry.host());
            registry.demand("Bearer realm=\"http://%s/token\"".formatted(realm.host()), "Bearer anybody");

            pushTo(front, Optional.of(ANN));

            assertThat(registry.manifest(REPOSITORY, TAG)).isPresent();
            assertThat(passwords).isEmpty();
        }
    }

    @Test
    void redirectLoopsEnd() {
        redirects(307, front.host());

        assertThat(catchMessage(() -> pushTo(front, Optional.empty())))
                .matches(
                        "registry %s redirected HEAD /v2/%s/blobs/sha256:[0-9a-f]{64} more than 10 times, at last to http://%s/v2/.*; correct its redirects, or give the address they should lead to"
                                .formatted(front.host(), REPOSITORY, front.host()));
    }

    private static String catchMessage(Act act) {
        try {
            act.run();
            return "it ended well";
        } catch (Exception e) {
            return e.getMessage();
        }
    }

    private void redirects(int status, String host) {
        front.play(exchange -> redirect(exchange, status, host));
    }

    private static boolean redirect(com.sun.net.httpserver.HttpExchange exchange, int status, String host)
            throws IOException {
        exchange.getResponseHeaders().add("Location", "http://" + host + exchange.getRequestURI());
        return FakeRegistry.answer(exchange, status, "<a href=\"elsewhere\">see there</a>");
    }

    private void pushTo(FakeRegistry to, Optional<Credentials> credentials) throws IOException, InterruptedException {
        try (Registry client = client(to.host(), credentials)) {
            new Push(client, image.blobs(), new NoJournal(), PushListener.NONE, 2, List.of())
                    .run(List.of(new PushItem(REPOSITORY, TAG, image.index())));
        }
    }
}
