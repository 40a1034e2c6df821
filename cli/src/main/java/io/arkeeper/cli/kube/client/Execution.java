package io.arkeeper.cli.kube.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.core.SecondJvm;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A program that the API server runs in a pod. */
final class Execution implements PodProcess {

    private static final String ENDED = "it reads no more input";

    private final ExecWatch watch;
    private final Errors errors;
    private final CompletableFuture<OptionalInt> exitCode;

    Execution(ExecWatch watch, Errors errors, CompletableFuture<OptionalInt> exitCode) {
        this.exitCode = exitCode;
        this.watch = watch;
        this.errors = errors;
    }

    /** Keeps only the beginning, because a client can log warnings for hours. */
    static final class Errors extends OutputStream {
        private static final int MOST_BYTES = 1 << 16;

        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            kept.write(bytes, from, Math.min(length, MOST_BYTES - kept.size()));
        }
    }

    /** Throws an {@link IOException} after the program's end, where fabric8 throws an unchecked exception. */
    static OutputStream inputOf(ExecWatch program) {
        return new FilterOutputStream(program.getInput()) {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                try {
                    out.write(bytes, from, length);
                } catch (KubernetesClientException e) {
                    throw new IOException(ENDED, e);
                }
            }

            @Override
            public void flush() throws IOException {
                try {
                    out.flush();
                } catch (KubernetesClientException e) {
                    throw new IOException(ENDED, e);
                }
            }
        };
    }

    @Override
    public OutputStream input() {
        return inputOf(watch);
    }

    @Override
    public InputStream output() {
        return watch.getOutput();
    }

    @Override
    public OptionalInt exitCode(Duration timeout) throws InterruptedException {
        try {
            return exitCode.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return OptionalInt.empty();
        }
    }

    @Override
    public boolean hasEnded() {
        return watch.exitCode().isDone();
    }

    @Override
    public Optional<String> memoryShortage() {
        awaitEnd(); // the exit code comes after all errors
        return SecondJvm.shortage(errors.kept.toString(UTF_8));
    }

    @Override
    public void close() {
        watch.close();
    }
}
