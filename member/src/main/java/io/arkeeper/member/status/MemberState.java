package io.arkeeper.member.status;

import io.arkeeper.core.Cause;

/** A member's phase, which only moves forward. Its name is {@code state} in the member's report, and never changes. */
public enum MemberState {
    CHECKING_DISK(Cause.STARTING),
    WAITING_FOR_SPACE(Cause.DISK_FULL),
    ASKING_PEERS(Cause.STARTING),
    WAITING_FOR_NAME(Cause.NAME_UNRESOLVED),
    STARTING(Cause.STARTING),
    RUNNING(Cause.ELECTING),
    /** Its database cannot be read; it waits to be examined or resynced. */
    BROKEN(Cause.DATABASE_UNREADABLE),
    STOPPING(Cause.STOPPING);

    private final Cause cause;

    MemberState(Cause cause) {
        this.cause = cause;
    }

    /** Why a member in this state does not serve, unless it knows more precisely. */
    Cause cause() {
        return cause;
    }

    /** Whether it may serve clients later without a restart. */
    public boolean mayServe() {
        return this != BROKEN && this != STOPPING;
    }
}
