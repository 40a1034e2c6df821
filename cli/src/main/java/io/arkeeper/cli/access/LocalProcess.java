package io.arkeeper.cli.access;

import io.arkeeper.cli.kube.PodProcess;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.OptionalInt;

/** A program beside a member on this machine. */
record LocalProcess(Process process) implements PodProcess {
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
