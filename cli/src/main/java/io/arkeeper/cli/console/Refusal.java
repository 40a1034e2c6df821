package io.arkeeper.cli.console;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.InvalidSettings;
import io.arkeeper.core.json.UnusableContent;
import java.io.IOException;
import java.io.UncheckedIOException;

/** A request that the console does not carry out. The message is a sentence for the user. */
final class Refusal extends RuntimeException {
    private final int status;

    Refusal(int status, String sentence) {
        super(sentence);
        this.status = status;
    }

    int status() {
        return status;
    }

    /** How a failure of an operation appears in HTTP. */
    static Refusal of(Exception failure) {
        String sentence = String.valueOf(failure.getMessage());
        return switch (failure) {
            case Refusal refusal -> refusal;
            case CommandFailure command -> new Refusal(command.exitCode() == ExitCode.BAD_INPUT ? 400 : 502, sentence);
            case InvalidSetting _, InvalidSettings _, UnusableContent _ -> new Refusal(400, sentence);
            case ClusterFailure _, IOException _, UncheckedIOException _ -> new Refusal(502, sentence);
            default -> new Refusal(500, "unexpected: %s. This is a bug of Arkeeper's.".formatted(failure));
        };
    }
}
