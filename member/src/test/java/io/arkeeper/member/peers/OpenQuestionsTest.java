package io.arkeeper.member.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.MemberId;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OpenQuestionsTest {

    private static final MemberId PEER = new MemberId(2);

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final OpenQuestions<String> questions = new OpenQuestions<>(executor, result -> !result.equals("silent"));

    @AfterEach
    void noThreadsAreLeft() {
        executor.shutdownNow();
    }

    @Test
    void callersThatAskMeanwhileWaitForTheSameAnswer() throws Exception {
        CountDownLatch answered = new CountDownLatch(1);
        Future<String> first = questions.ask(PEER, () -> {
            answered.await();
            return "the first answer";
        });

        Future<String> second = questions.ask(PEER, () -> "the second answer");

        answered.countDown();
        assertThat(second).isSameAs(first);
        assertThat(second.get()).isEqualTo("the first answer");
        assertThat(questions.ask(new MemberId(3), () -> "another's").get()).isEqualTo("another's");
    }

    @ParameterizedTest
    @CsvSource({"silent, at the new address, at the new address", "at the first address, silent, at the first address"})
    void aRepeatedQuestionGetsTheAnswerOfEitherAttempt(String first, String second, String expected) throws Exception {
        BlockingQueue<CompletableFuture<String>> attempts = new LinkedBlockingQueue<>();
        Future<String> answer = questions.ask(PEER, () -> {
            CompletableFuture<String> attempt = new CompletableFuture<>();
            attempts.add(attempt);
            return attempt.get();
        });
        CompletableFuture<String> earlier = attempts.take();

        questions.askAgain(PEER);
        CompletableFuture<String> later = attempts.poll(1, TimeUnit.MINUTES);
        earlier.complete(first);
        await().until(() -> ((ThreadPoolExecutor) executor).getActiveCount() == 1);
        later.complete(second);

        assertThat(answer.get()).isEqualTo(expected);
    }

    @Test
    void anAnswerThatCameTooLateIsNotGivenToLaterCallers() throws Exception {
        questions.ask(PEER, () -> "of an hour ago").get();

        assertThat(questions.ask(PEER, () -> "of now").get()).isEqualTo("of now");
    }
}
