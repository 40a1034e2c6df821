package io.arkeeper.member.peers;

import io.arkeeper.core.MemberId;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The open questions, at most one per peer, so that a hanging name server does not pile up threads.
 *
 * <p>A caller that asks while a question is open waits for the same answer. An answer that came after all callers had
 * stopped waiting is never given to a later caller: it may be hours old by then.
 */
final class OpenQuestions<T> {

    /** @param attempt the number of the latest attempt */
    private record Open<T>(Callable<T> question, CompletableFuture<T> answer, AtomicInteger attempt) {}

    private final Map<MemberId, Open<T>> underWay = new ConcurrentHashMap<>();
    private final ExecutorService executor;

    private final Predicate<T> isAnswer;

    /** @param isAnswer whether a result comes from the peer, and does not say that it was silent */
    OpenQuestions(ExecutorService executor, Predicate<T> isAnswer) {
        this.isAnswer = isAnswer;
        this.executor = executor;
    }

    Future<T> ask(MemberId peer, Callable<T> question) {
        return underWay.compute(
                        peer,
                        (id, before) -> before == null || before.answer().isDone()
                                ? attempt(new Open<>(question, new CompletableFuture<>(), new AtomicInteger()))
                                : before)
                .answer();
    }

    /** Repeats an open question. Its callers get the first answer, or else the result of the latest attempt. */
    void askAgain(MemberId peer) {
        try {
            underWay.computeIfPresent(peer, (id, open) -> open.answer().isDone() ? open : attempt(open));
        } catch (RejectedExecutionException e) {
            // the member stops
        }
    }

    private Open<T> attempt(Open<T> open) {
        int attempt = open.attempt().incrementAndGet();
        executor.execute(() -> {
            try {
                T answer = open.question().call();
                if (isAnswer.test(answer) || open.attempt().get() == attempt) {
                    open.answer().complete(answer);
                }
            } catch (Exception | Error e) {
                if (open.attempt().get() == attempt) {
                    open.answer().completeExceptionally(e);
                }
            }
        });
        return open;
    }
}
