package io.arkeeper.member.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.Verdict;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HealthTest {

    private MemberStatus status = MemberStatus.FIRST;
    private long nanos;
    private final Health health = new Health(() -> status, () -> nanos, () -> false);

    private void runs(boolean serving, String reason) {
        ServerView view = new ServerView(
                serving ? ServerRole.FOLLOWER : ServerRole.LOOKING,
                Optional.empty(),
                serving,
                OptionalLong.empty(),
                OptionalLong.empty(),
                EnsembleConfig.of(0, List.of()),
                Optional.empty(),
                0,
                0,
                OptionalLong.empty());
        status = MemberStatus.FIRST.in(MemberState.RUNNING, reason).observing(Optional.of(view), nanos);
    }

    @Test
    void whileItWaitsForPeersItIsAliveAndStartedButNotReady() {
        status = status.in(MemberState.ASKING_PEERS, "waiting for zk-2");

        assertThat(health.live()).isEqualTo(Verdict.yes("waiting for zk-2"));
        assertThat(health.started()).isEqualTo(Verdict.yes("waiting for zk-2"));
        assertThat(health.ready()).isEqualTo(Verdict.no("waiting for zk-2"));
    }

    @Test
    void aMemberThatLoadsItsDatabaseIsNotRestarted() {
        status = status.in(MemberState.STARTING, "loading its database");

        assertThat(health.live().yes()).isTrue();
        assertThat(health.started()).isEqualTo(Verdict.yes("loading its database"));
        assertThat(health.ready()).isEqualTo(Verdict.no("loading its database"));
    }

    @Test
    void servingIsReady() {
        runs(true, "follows zk-2 as voter in epoch 1");

        assertThat(health.ready()).isEqualTo(Verdict.yes("follows zk-2 as voter in epoch 1"));
    }

    @Test
    void withoutAQuorumItIsAliveAndNotReady() {
        runs(false, "looking for a leader");

        assertThat(health.live()).isEqualTo(Verdict.yes("looking for a leader"));
        assertThat(health.started().yes()).isTrue();
        assertThat(health.ready()).isEqualTo(Verdict.no("looking for a leader"));
    }

    @Test
    void aServerThatNoLongerAnswersIsNotReadyAndMuchLaterNotAlive() {
        runs(true, "leads 3 voters in epoch 1");

        nanos += Duration.ofSeconds(6).toNanos();
        assertThat(health.ready()).isEqualTo(Verdict.no("the server has not answered for 6s"));
        assertThat(health.live().yes()).isTrue();

        nanos += Duration.ofSeconds(55).toNanos();
        assertThat(health.live()).isEqualTo(Verdict.no("the server has not answered for 61s"));
    }

    @Test
    void aServerThatWaitsForItsStorageIsNotRestarted(@TempDir Path folder) throws Exception {
        Health real = new Health(() -> status, () -> nanos);
        Path pipe = folder.resolve("pipe"); // opening it waits for the other end
        Tool.require("mkfifo").arguments(pipe.toString()).ok();
        runs(true, "leads 3 voters in epoch 1");
        nanos += Duration.ofSeconds(61).toNanos();

        FutureTask<byte[]> reading = new FutureTask<>(() -> Files.readAllBytes(pipe));
        Thread.ofPlatform().daemon().start(reading);
        await().until(() ->
                real.live().equals(Verdict.yes("the server has not answered for 61s, and waits for its storage")));
        assertThat(real.ready().yes()).isFalse();

        Files.write(pipe, new byte[0]);
        assertThat(reading.get()).isEmpty();
        await().until(() -> !real.live().yes());
    }

    @Test
    void aStoppingMemberIsNotReady() {
        runs(true, "leads 3 voters in epoch 1");
        status = status.in(MemberState.STOPPING, "stopping");

        assertThat(health.ready()).isEqualTo(Verdict.no("stopping"));
        assertThat(health.live().yes()).isTrue();
    }

    @Test
    void programsLearnTheCauseOfWhateverKeepsItFromServing() {
        assertThat(health.obstacle(status)).hasValue(new Obstacle(Cause.STARTING, "checking its volume"));

        status = status.in(MemberState.ASKING_PEERS, new Obstacle(Cause.FORMING, "waiting for zk-2"));
        assertThat(health.obstacle(status)).hasValue(new Obstacle(Cause.FORMING, "waiting for zk-2"));

        runs(true, "leads 3 voters in epoch 1");
        assertThat(health.obstacle(status)).isEmpty();

        nanos += Duration.ofSeconds(6).toNanos();
        assertThat(health.obstacle(status))
                .hasValue(new Obstacle(Cause.NOT_RESPONDING, "the server has not answered for 6s"));
    }

    @Test
    void aMemberThatRefusesClientsIsAliveAndNotReady_andSaysSoOnlyWhileItsServerAnswers() {
        Obstacle differs = new Obstacle(Cause.DATA_DIFFER, "refuses clients");
        runs(true, "follows zk-2 as voter in epoch 1");
        status = status.in(MemberState.RUNNING, differs);

        assertThat(health.live().yes()).isTrue();
        assertThat(health.obstacle(status)).contains(differs);

        nanos += Duration.ofSeconds(6).toNanos();

        assertThat(health.obstacle(status).map(Obstacle::cause)).contains(Cause.NOT_RESPONDING);
    }
}
