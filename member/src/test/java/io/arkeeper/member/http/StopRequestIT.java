package io.arkeeper.member.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that gets no answer to its order reports a refusal, although the member has carried it out. */
final class StopRequestIT {

    @TempDir
    private Path root;

    @Test
    void theAnswerIsSentBeforeTheProcessBeginsToEnd() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        CompletableFuture<String> received = new CompletableFuture<>();
        CompletableFuture<String> receivedAtTheStop = new CompletableFuture<>();

        try (TestMember member = TestMember.start(TestMember.settings(root, 0, 1))) {
            member.awaitReady(Duration.ofSeconds(60));
            member.whenAskedToStop(() -> receivedAtTheStop.complete(
                    received.completeOnTimeout("nothing", 20, TimeUnit.SECONDS).join()));

            HttpResponse<String> answer =
                    member.control(HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody()), "/stop");
            received.complete(answer.statusCode() + " " + answer.body());

            assertThat(receivedAtTheStop.get(60, TimeUnit.SECONDS)).isEqualTo("202 stopping\n");
        }
    }
}
