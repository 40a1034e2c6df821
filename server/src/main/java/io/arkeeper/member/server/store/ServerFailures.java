package io.arkeeper.member.server.store;

import io.arkeeper.member.storage.DamagedDatabase;
import io.arkeeper.member.storage.NotApplied;
import java.io.IOException;

/** Is told of the failures after which ZooKeeper would continue although it must not, in the thread that failed. */
public interface ServerFailures {

    /** A log or snapshot could not be written; nothing is written after that. */
    void writeFailed(IOException failure);

    /** The database was loaded again, after a leader cut its log or a full copy failed, and its files allow no start. */
    void damageFound(DamagedDatabase damage);

    /** A transaction could not be applied, or the thread that applies them has died. */
    void applyFailed(NotApplied failure);

    /**
     * Another of the {@link NeededThreads} has ended. The caller may be any thread, and may hold the server's lock.
     *
     * @param thread the subject of a sentence, such as "its thread RequestThrottler"
     */
    void threadEnded(String thread);
}
