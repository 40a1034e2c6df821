package io.arkeeper.member.testing;

import io.arkeeper.member.server.store.ServerFailures;
import io.arkeeper.member.storage.DamagedDatabase;
import io.arkeeper.member.storage.NotApplied;
import java.io.IOException;

/** For peers outside a member, which ZooKeeper's own reaction is enough for. */
public final class NoServerFailures implements ServerFailures {

    @Override
    public void writeFailed(IOException failure) {}

    @Override
    public void applyFailed(NotApplied failure) {}

    @Override
    public void threadEnded(String thread) {}

    @Override
    public void damageFound(DamagedDatabase damage) {}
}
