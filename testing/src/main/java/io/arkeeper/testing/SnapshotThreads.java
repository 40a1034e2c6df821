package io.arkeeper.testing;

import java.time.Duration;

/** ZooKeeper does not wait for a snapshot when it stops. If a test deletes that snapshot's folder, ZooKeeper ends the test's JVM. */
public final class SnapshotThreads {

    private SnapshotThreads() {}

    /** Call it after a server in this process has stopped. */
    public static void awaitEnd() throws InterruptedException {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().equals("Snapshot Thread")) {
                thread.join(Duration.ofSeconds(30));
            }
        }
    }
}
