package io.arkeeper.systemtest.kube;

import io.arkeeper.systemtest.harness.RunningProgram;

/** {@code arkeeper drill --load} in a separate process, stopped by a signal. */
public final class Load implements AutoCloseable {

    private final RunningProgram drill;

    private Load(RunningProgram drill) {
        this.drill = drill;
    }

    /** Starts it, and returns when it writes. */
    public static Load start(Arkeeper arkeeper) {
        return new Load(arkeeper.begin("drill", "--load").awaitTold("a client writes below"));
    }

    /** Stops it, and returns its whole output. */
    public String stop() {
        return drill.signal("TERM").output();
    }

    @Override
    public void close() {
        drill.close();
    }
}
