package io.arkeeper.systemtest.adopt;

import static io.arkeeper.systemtest.adopt.TestAdoption.WAITS;
import static io.arkeeper.systemtest.adopt.TestAdoption.ended;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.core.adopt.AdoptionState;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.MajorityRestart;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code arkeeper adopt --local} with old ensembles of all kinds. */
final class AdoptST {

    @TempDir
    private Path root;

    @Test
    void clientsKeepWritesAndSessions_andNoMemberRestarts() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.8.4");
                ServerSocket _ = new ServerSocket(8080)) { // as an old server's AdminServer
            test.startOld();
            RunningProgram adopt = test.adopt().awaitTold(WAITS);
            test.writeAtMembers();

            test.old.stop(test.old.followers());
            test.moved.awaitState(
                    "the leader has sent everything",
                    state -> state.old().coverage() == Coverage.VERIFIED
                            || state.oldLeader().isEmpty());
            test.old.stop(test.old.ids());

            assertThat(ended(adopt, 0)).contains("httpPort is 18080").containsPattern("compared: |later writes kept");
            test.assertNothingLost();
            assertThat(test.moved.instance().pods()).allMatch(pod -> pod.restarts() == 0);
            assertThat(test.old.log(1))
                    .content()
                    .doesNotContain(LogSentence.INVALID_CONFIGURATION.text(), LogSentence.OLD_VOTE.text());

            new MajorityRestart(test.moved.directory()).assertFollowersServeWithoutTheLeader();
        }
    }

    @Tag("long")
    @Test
    void thePagesLocalCommand() throws Exception {
        try (OldEnsemble old = new OldEnsemble(root, "3.9.3", List.of(1, 2, 3));
                LocalShell shell = new LocalShell(root)) {
            old.start(old.ids());
            try (ZooKeeper client = CheckedWrites.connect(old.clients(1))) {
                client.create("/old", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            Files.copy(old.config(1), root.resolve("zoo.cfg"));
            String command = ManualPage.of("migrate.md").commands().stream()
                    .filter(line -> line.contains("--local"))
                    .findFirst()
                    .orElseThrow();

            Process adopt = shell.begin(command.replaceFirst("1=[^\"]+", old.servers()));
            assertThat(adopt.inputReader().lines().anyMatch(line -> line.contains(WAITS)))
                    .isTrue();
            old.stop(old.followers());
            old.stop(old.ids());

            assertThat(adopt.onExit()).succeedsWithin(OldEnsemble.DEADLINE).returns(0, Process::exitValue);
            assertThat(shell.run("arkeeper zk -- ls /")).contains("[old, zookeeper]");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"3.4.14", "3.5.10", "3.6.4", "3.9.3", "3.10.0"})
    void adoptsKilledServers(String version) throws Exception {
        try (TestAdoption test = new TestAdoption(root, version)) {
            SessionWriter direct = test.startOld();
            direct.writeWithoutPause();
            RunningProgram adopt = test.moved.adopt(test.old.servers()).awaitTold(WAITS);
            test.writeAtMembers().writeWithoutPause();

            direct.awaitMore();

            test.old.kill(test.old.ids());

            assertThat(ended(adopt, 0)).containsPattern("lag \\d+ ms").contains("has acknowledged a write");
            test.assertNothingLost();
            assertThat(test.moved.instance().pods()).allMatch(pod -> pod.restarts() == 0);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"3.4.14", "3.9.3"})
    void membersGiveTheOldLeaderNoQuorum_andVerifyItsLastWrite(String version) throws Exception {
        try (TestAdoption test = new TestAdoption(root, version)) {
            test.old.configure("tickTime=20000"); // the leader looks for its quorum once a tick
            test.startOld();
            RunningProgram adopt = test.moved.adopt(test.old.servers()).awaitTold(WAITS);
            SessionWriter writer = test.writeAtMembers();
            int leader = test.old.leader();

            test.old.stop(test.old.followers());
            int before = writer.acknowledged();
            await("the leader steps down").atMost(OldEnsemble.DEADLINE).until(() -> !test.old.serves(leader));
            assertThat(writer.acknowledged()).isLessThanOrEqualTo(before + 1);
            assertThat(test.moved.state().in(AdoptionPhase.FOLLOWING)).hasSize(3);
            if (test.moved.state().old().coverage() != Coverage.VERIFIED) { // it has stepped down at once
                test.old.start(
                        test.old.ids().stream().filter(id -> id != leader).toList());
                test.moved.awaitState("all follow", AdoptionState::allFollow);
                test.old.stop(test.old.followers());
                test.moved.awaitState(
                        "the leader confirms", state -> state.old().coverage() == Coverage.VERIFIED);
            }
            test.old.stop(test.old.ids());

            assertThat(ended(adopt, 0)).contains("verified: it has every write");
            test.assertNothingLost();
        }
    }

    @Tag("long")
    @Test
    void requestsThat34LacksAreRefusedUntilTheSwitch_andASingleMemberAdoptsToo() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.4.14")) {
            test.startOld();
            RunningProgram adopt = test.adopt("--set", "servers=1").awaitTold(WAITS);
            assertThatThrownBy(() -> createContainer(test)).isInstanceOf(KeeperException.UnimplementedException.class);

            test.old.stop(test.old.ids());

            ended(adopt, 0);
            assertThat(createContainer(test)).isEqualTo("/container");
            test.assertNothingLost();
        }
    }

    private static String createContainer(TestAdoption test) throws Exception {
        try (ZooKeeper client = TestEnsemble.connect(test.moved.instance().connectString())) {
            return client.create("/container", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        }
    }

    @Tag("long")
    @Test
    void anEnsembleThatLostAMember_withOtherIdsAndTick() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.6.4", List.of(0, 81, 200))) {
            test.old.configure("tickTime=500", "initLimit=120", "syncLimit=40");
            test.old.start(List.of(0, 200));
            test.write(test.old.clients(0));
            assertThat(ended(
                            test.moved.adopt(
                                    test.old.servers().replaceFirst(",81=[^,]+", ""),
                                    "--old-config",
                                    test.old.config(0).toString()),
                            2))
                    .contains("also has the voters [81]");
            RunningProgram adopt = test.adopt().awaitTold(WAITS);
            test.writeAtMembers();

            test.old.stop(List.of(test.old.leader()));
            test.old.stop(test.old.ids());

            ended(adopt, 0);
            test.assertNothingLost();
            assertThat(test.moved.directory().manifest()).content().contains("tickTimeMs=500");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"3.4.14,false,true", "3.5.10,true,false", "3.9.3,true,true"})
    void tlsAndSaslBetweenOldServers(String version, boolean tls, boolean sasl) throws Exception {
        try (TestAdoption test = new TestAdoption(root, version)) {
            if (tls) {
                requireTls(test.old);
            }
            if (sasl) {
                requireSasl(test.old);
            }
            test.startOld();
            assertThat(ended(test.moved.adopt(test.old.servers()), 2)).contains("rejects the member");
            RunningProgram adopt = test.adopt().awaitTold(WAITS);
            test.writeAtMembers();
            Path note = test.moved.volume(0).resolve("adoption.json");
            assertThat(note).content().contains("password");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(note)))
                    .isEqualTo("rw-------");

            test.old.stop(test.old.ids());

            ended(adopt, 0);
            test.assertNothingLost();
            assertThat(note).content().doesNotContain("password");
        }
    }

    @Tag("long")
    @Test
    void membersWithTlsAdoptAnEnsembleWithout() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.8.4")) {
            test.startOld();
            RunningProgram adopt = test.adopt("--set", "tls.enabled=true").awaitTold(WAITS);

            test.old.stop(test.old.ids());

            ended(adopt, 0);
            assertThat(ended(test.moved.command("zk", "--", "ls", "/"), 0)).contains("writer-");
        }
    }

    private void requireTls(OldEnsemble old) throws IOException {
        TestAuthority ca = new TestAuthority("Old");
        TestAuthority.Issued issued = ca.issue(old.address(1), old.address(2), old.address(3), "127.0.0.1");
        old.configure(
                "sslQuorum=true",
                "ssl.quorum.keyStore.location="
                        + Files.writeString(root.resolve("keys.pem"), issued.key() + issued.certificate()),
                "ssl.quorum.trustStore.location=" + Files.writeString(root.resolve("ca.pem"), ca.certificate()));
    }

    private void requireSasl(OldEnsemble old) throws IOException {
        Path jaas = Files.writeString(root.resolve("jaas.conf"), """
                QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="s3 cret"; };
                QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required
                    username="peer" password="s3 cret"; };
                """);
        old.configure(
                "quorum.auth.enableSasl=true",
                "quorum.auth.learnerRequireSasl=true",
                "quorum.auth.serverRequireSasl=true",
                "-Djava.security.auth.login.config=" + jaas);
    }

    @Tag("long")
    @Test
    void abortLeavesNothing_andTheOldEnsembleHasEveryWrite() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.5.10")) {
            assertThat(ended(test.moved.adopt(test.old.servers()), 5)).contains("does not answer on its election port");
            SessionWriter direct = test.startOld();
            ended(test.adopt("--set", "servres=3"), 2);
            assertThat(test.moved.directory().root()).doesNotExist();
            ended(test.adopt("--follow-only"), 0);
            SessionWriter through = test.writeAtMembers();
            assertThat(ended(test.moved.command("status"), 4)).contains("3 of 3 members following an old ensemble");
            ended(test.moved.command("down"), 0);

            ended(test.moved.command("adopt", "--local", "--abort"), 0);

            assertThat(test.moved.directory().root()).doesNotExist();
            through.moveTo(test.old.clients(1));
            through.awaitMore();
            direct.awaitMore();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"3.4.14", "3.9.3", "3.10.0"})
    void membersAreComparedWithTheOldLeader_andAnAbortKeepsTheOnlyCopy(String version) throws Exception {
        try (TestAdoption test = new TestAdoption(root, version)) {
            test.old.start(test.old.ids());
            try (ZooKeeper client = CheckedWrites.connect(test.old.clients(1))) {
                client.create("/old", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            String followed = ended(test.adopt("--follow-only", "--set", "servers=1"), 0);
            test.old.kill(test.old.ids());
            test.moved.awaitState(
                    "the old servers have stopped", state -> state.old().isStopped());

            assertThat(ended(test.moved.command("adopt", "--local", "--abort"), 11))
                    .contains("the only copy");

            assertThat(followed)
                    .containsPattern("each member agrees with the old leader's zxid 0x\\w+ and %d znodes"
                            .formatted(version.startsWith("3.4") ? 5 : 6));
            ended(test.adopt(), 0);
            assertThat(ended(test.moved.command("zk", "--", "ls", "/"), 0)).contains("[old, zookeeper]");
        }
    }

    @Tag("long")
    @Test
    void afterwardsItIsAnOrdinaryEnsemble_alsoBesideOldServersThatComeBack() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.9.3")) {
            test.old.configure("reconfigEnabled=true");
            test.startOld();
            RunningProgram adopt = test.adopt("--set", "observers=1").awaitTold(WAITS);
            test.old.stop(test.old.ids());
            ended(adopt, 0);
            test.assertNothingLost();

            test.old.start(test.old.ids());
            try (SessionWriter outdated = new SessionWriter(test.old.clients(1))) {
                outdated.awaitMore();
            }
            ended(test.moved.command("status"), 0);
            assertThat(ended(test.adopt(), 0)).contains("warning: old servers run again");
            assertThat(ended(test.adopt("--abort"), 2)).contains("only before the switch");
            assertThat(ended(test.moved.adopt("1=127.0.212.9:1:2"), 6)).contains("has the data of the old servers");
            assertThat(test.moved
                            .order(test.moved.pod(0), FollowOrder.PATH, Map.of("servers", test.old.servers()))
                            .status())
                    .isEqualTo(409);
            ended(test.moved.command("down"), 0);
            ended(test.moved.command("up", "--detach", "--timeout", "120", "--set", "servers=5,observers=1"), 0);
            test.moved.awaitState(
                    "five vote",
                    state -> EnsembleHealth.of(state.reports().values(), 0).serving() == 5);
            test.assertNothingLost();
            test.old.kill(test.old.ids());
            ended(test.moved.command("drill"), 0);
            test.assertNothingLost();
        }
    }
}
