package io.arkeeper.cli.kube.client;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.dsl.ExecListener;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Hears a program's exit code. fabric8's own future loses it if input was sent to a program that had just ended. */
final class ExitStatus implements ExecListener {

    private final CompletableFuture<OptionalInt> heard = new CompletableFuture<>();

    /** Completes after the program's last output, and is empty if the connection broke. */
    CompletableFuture<OptionalInt> of(ExecWatch program) {
        return program.exitCode()
                .thenApply(code -> code == null ? OptionalInt.empty() : known(code))
                .exceptionallyCompose(_ -> heard.completeOnTimeout(OptionalInt.empty(), 1, TimeUnit.SECONDS));
    }

    @Override
    public void onExit(int code, Status status) {
        heard.complete(known(code));
    }

    @Override
    public void onClose(int code, String reason) {
        heard.complete(OptionalInt.empty());
    }

    private static OptionalInt known(int code) {
        return code < 0 ? OptionalInt.empty() : OptionalInt.of(code);
    }
}
