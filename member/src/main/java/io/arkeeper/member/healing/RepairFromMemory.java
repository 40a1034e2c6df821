package io.arkeeper.member.healing;

import io.arkeeper.core.Verdict;
import io.arkeeper.member.server.LiveDatabase;
import io.arkeeper.member.status.StopRequest;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** The conditions that each snapshot has which replaces files, whether they are damaged or missing. */
final class RepairFromMemory {

    static final Verdict NOT_COMMITTED = Verdict.no("the last transactions of its log are not committed yet");
    static final Verdict CHANGED = Verdict.no("its data changed during the repair");

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Healing healing;
    private final OwnResync commands;

    RepairFromMemory(Healing healing, OwnResync commands) {
        this.healing = healing;
        this.commands = commands;
    }

    Verdict isSafe(LiveDatabase live) {
        if (healing.ownTreeIsInDoubt()) {
            return Verdict.no("its tree differs from those of other members");
        }
        Verdict free = commands.isFreeOfCommands();
        return free.yes() ? live.maySave() : free;
    }

    /** False if the condition has not come true in time, or before a stop. */
    boolean await(BooleanSupplier condition) {
        StopRequest stop = healing.context().stop();
        long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        while (!condition.getAsBoolean() && !stop.isGiven() && System.nanoTime() - deadline < 0) {
            stop.pause(POLL_INTERVAL);
        }
        return condition.getAsBoolean();
    }
}
