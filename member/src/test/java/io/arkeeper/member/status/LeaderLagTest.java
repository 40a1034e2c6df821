package io.arkeeper.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.ServerRole;
import io.arkeeper.member.server.ServerView;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class LeaderLagTest {

    private static final long EPOCH = 1L << 32;

    private final Queue<Runnable> questions = new ArrayDeque<>();
    private Optional<ServerView> server = view(ServerRole.FOLLOWER, true, EPOCH + 10);
    private OptionalLong leadersZxid = OptionalLong.of(EPOCH + 50);
    private long nanos;
    private final LeaderLag lag = new LeaderLag(
            () -> server, _ -> leadersZxid, () -> server.orElseThrow().zxid(), questions::add, () -> nanos);

    @Test
    void aRead_doesNotWait_andAsksOnceASecond() {
        assertThat(lag.get()).isEmpty();
        questions.remove().run();

        assertThat(lag.get()).hasValue(40);
        assertThat(questions).isEmpty();
    }

    @Test
    void aMemberAheadOfTheAnswer_hasNoLag() {
        server = view(ServerRole.OBSERVER, true, EPOCH + 60);

        assertThat(measured()).hasValue(0);
    }

    @Test
    void aSilentLeaderOrAnotherEpoch_giveNoNumber() {
        assertThat(measured()).hasValue(40);
        leadersZxid = OptionalLong.empty();
        assertThat(measured()).isEmpty();
        leadersZxid = OptionalLong.of(2 * EPOCH);
        assertThat(measured()).isEmpty();
    }

    @Test
    void theLeaderHasNoLag_andAMemberThatDoesNotServeNoNumber() {
        server = view(ServerRole.LEADER, true, EPOCH);
        assertThat(lag.get()).hasValue(0);
        server = view(ServerRole.FOLLOWER, false, EPOCH);
        assertThat(lag.get()).isEmpty();
        assertThat(questions).isEmpty();
    }

    private OptionalLong measured() {
        nanos += Duration.ofSeconds(1).toNanos();
        lag.get();
        questions.remove().run();
        return lag.get();
    }

    private static Optional<ServerView> view(ServerRole role, boolean serving, long zxid) {
        return Optional.of(new ServerView(
                role,
                Optional.of(new MemberId(2)),
                serving,
                OptionalLong.of(1),
                OptionalLong.of(zxid),
                EnsembleConfig.parse(1, "server.2=zk-1.zk:2888:3888:participant;2181"),
                Optional.empty(),
                0,
                0,
                OptionalLong.empty()));
    }
}
