package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.internals.Speedup;
import org.apache.zookeeper.server.WorkerService;

/** No threads for reads, or ZooKeeper's number of them while {@link Speedup#READ_THREADS} is off. */
final class SwitchedReads extends WorkerService {

    private final WorkerService pool =
            new WorkerService("CommitProcWork", Runtime.getRuntime().availableProcessors(), true);

    SwitchedReads() {
        super("CommitProcWork", 0, true);
    }

    @Override
    public void schedule(WorkRequest work, long id) {
        if (Speedup.READ_THREADS.on) {
            super.schedule(work, id);
        } else {
            pool.schedule(work, id);
        }
    }
}
