package io.arkeeper.cli.access;

import io.arkeeper.cli.kube.PodProcess;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.core.SecondJvm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** A program of the member's distribution on this machine. */
public record LocalProcess(Process process) implements PodProcess {

    /** @param arguments the JVM's further flags, and the main class */
    public static LocalProcess start(MemberDistribution distribution, List<String> arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(distribution.java(arguments)).redirectErrorStream(true);
        SecondJvm.dropOptions(builder.environment());
        return new LocalProcess(builder.start());
    }

    @Override
    public OutputStream input() {
        return process.getOutputStream();
    }

    @Override
    public InputStream output() {
        return process.getInputStream();
    }

    @Override
    public OptionalInt exitCode(Duration timeout) throws InterruptedException {
        return process.waitFor(timeout) ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
    }

    @Override
    public void close() {
        process.destroy();
    }
}
