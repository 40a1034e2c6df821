package io.arkeeper.member.server.clients;

import io.arkeeper.member.server.internals.PrivateField;
import java.lang.invoke.VarHandle;
import org.apache.zookeeper.server.NIOServerCnxn;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.WorkerService;

/**
 * Lets the selector's own thread read and write the plaintext connections that have a session.
 *
 * <p>ZooKeeper passes every connection that is ready to a pool of threads, and back. Connections without a session still
 * go there, because the answer to a four-letter command and the question to the leader about a session can block.
 */
public final class SessionWorkers extends WorkerService {

    private static final String NAME = "NIOWorker"; // as ZooKeeper's
    private static final VarHandle CONNECTION = PrivateField.of(workOfSelector(), "cnxn", NIOServerCnxn.class);

    private final WorkerService inThisThread = new WorkerService(NAME, 0, false);

    /** @param threads for connections without a session */
    public SessionWorkers(int threads) {
        super(NAME, threads, false);
    }

    @Override
    public void schedule(WorkRequest work) {
        if (((NIOServerCnxn) CONNECTION.get(work)).getSessionId() == 0) {
            super.schedule(work);
        } else {
            inThisThread.schedule(work);
        }
    }

    private static Class<?> workOfSelector() {
        try {
            return Class.forName(NIOServerCnxnFactory.class.getName() + "$IOWorkRequest");
        } catch (ClassNotFoundException e) {
            throw new LinkageError("ZooKeeper's NIOServerCnxnFactory has changed", e);
        }
    }
}
