package io.arkeeper.cli.operation.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.core.backup.ProgramLine;
import java.io.IOException;
import java.time.Duration;

/** On Ctrl-C or SIGTERM, stops a program that writes znodes before the command exits, and says what state that leaves. */
final class WritingProgram implements AutoCloseable {

    static final String HALF_WRITTEN =
            "Only a part of the changes may have been made, and some znodes may have a stricter ACL than their own. Run the same command again to finish; --dry-run lists what is left";

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final PodProcess program;
    private final Listener listener;
    private final Thread hook = new Thread(this::stop, "stop-writing");

    WritingProgram(PodProcess program, Listener listener) {
        this.program = program;
        this.listener = listener;
    }

    /** Call it once, before the program learns that it may write. */
    void begin() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** The program awaits the answers to what it has sent. */
    void stop() {
        try (program) {
            program.input()
                    .write(new ProgramLine(ProgramLine.Kind.NONE, "").line().getBytes(UTF_8));
            program.input().flush();
            program.exitCode(STOP_TIMEOUT);
        } catch (IOException e) {
            // it has ended already: a terminal sends Ctrl-C to it too
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        listener.warning("the command was interrupted, and has stopped writing. " + HALF_WRITTEN);
    }

    /** After a signal, this waits for the exit, so that the program's end is not reported as a failure too. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException isExiting) {
            try {
                Thread.sleep(STOP_TIMEOUT.multipliedBy(2));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
