package io.arkeeper.member.server;

import io.arkeeper.core.MemberExit;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.server.store.ServerFailures;
import io.arkeeper.member.storage.DamagedDatabase;
import io.arkeeper.member.storage.NotApplied;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Ends the server after a failure that no new term mends, and keeps that failure. Any thread may call it. */
final class FatalFailures implements ServerFailures {

    interface Server {

        /** Before the peer's thread starts, the start itself ends with a failure of the database. */
        boolean hasStarted();

        boolean isStopped();

        void shutdown();
    }

    private final Server server;
    private final Consumer<NotApplied> applyFailed;
    private final AtomicReference<Optional<String>> endedThread = new AtomicReference<>(Optional.empty());
    private volatile Optional<DamagedDatabase> damage = Optional.empty();
    private volatile Optional<IOException> writeFailure = Optional.empty();

    /** @param applyFailed must end the process */
    FatalFailures(Server server, Consumer<NotApplied> applyFailed) {
        this.server = server;
        this.applyFailed = applyFailed;
    }

    Optional<DamagedDatabase> damage() {
        return damage;
    }

    Optional<IOException> writeFailure() {
        return writeFailure;
    }

    Optional<MemberFailure> threadFailure() {
        return endedThread
                .get()
                .map(thread -> new MemberFailure(
                        MemberExit.UNEXPECTED,
                        "restarts, because %s has ended; see the lines above for the reason".formatted(thread)));
    }

    @Override
    public void writeFailed(IOException failure) {
        writeFailure = Optional.of(failure);
        endServer("end-after-failed-write");
    }

    @Override
    public void damageFound(DamagedDatabase found) {
        if (server.hasStarted() && damage.isEmpty()) {
            damage = Optional.of(found);
            endServer("end-after-damage");
        }
    }

    /** The tree is intact, so the member stops cleanly, and can still save it if files are missing. */
    @Override
    public void threadEnded(String thread) {
        if (!server.isStopped()
                && writeFailure.isEmpty()
                && endedThread
                        .getAndUpdate(first -> first.or(() -> Optional.of(thread)))
                        .isEmpty()) {
            endServer("end-after-thread");
        }
    }

    @Override
    public void applyFailed(NotApplied failure) {
        if (server.hasStarted() && writeFailure.isEmpty()) {
            applyFailed.accept(failure);
        }
    }

    /** The shutdown may wait for the calling thread. */
    private void endServer(String threadName) {
        Thread.ofPlatform().daemon().name(threadName).start(server::shutdown);
    }
}
