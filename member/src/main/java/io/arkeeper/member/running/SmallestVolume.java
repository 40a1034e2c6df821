package io.arkeeper.member.running;

import io.arkeeper.member.common.Loop;
import io.arkeeper.member.peers.PeerReport;
import io.arkeeper.member.server.store.VolumeKeeper;
import io.arkeeper.member.status.MemberContext;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Tells the leader the size of the other members' smallest volume, because every member holds all znodes. */
final class SmallestVolume {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration ROLE_INTERVAL = Duration.ofMillis(100); // a new leader asks at once

    private SmallestVolume() {}

    static Loop loop(MemberContext context, BooleanSupplier leads, VolumeKeeper keeper) {
        return new Loop(
                "smallest-volume",
                () -> leads.getAsBoolean() ? CHECK_INTERVAL : ROLE_INTERVAL,
                () -> keeper.fitInto(leads.getAsBoolean() ? ask(context) : 0));
    }

    private static long ask(MemberContext context) {
        return context.questions().reports(context.others()).values().stream()
                .mapToLong(PeerReport::volumeBytes)
                .filter(bytes -> bytes > 0)
                .min()
                .orElse(0);
    }
}
