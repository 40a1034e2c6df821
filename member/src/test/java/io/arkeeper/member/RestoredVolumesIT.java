package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.healing.RefusedStart;
import io.arkeeper.member.running.MemberParts;
import io.arkeeper.member.storage.DamagedDatabase;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members on copies of the volumes of {@code test/zk}, as a restored snapshot has them. */
final class RestoredVolumesIT {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Map<String, String> RESTORED = Map.of("restoredFrom", "test/zk");

    private final List<TestMember> running = new ArrayList<>();

    @TempDir
    private Path root;

    @BeforeEach
    void names() throws IOException {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            TestNames.add("127.0.78." + (ordinal + 1), "dr-%d.dr-headless.copy.svc.cluster.local".formatted(ordinal));
        }
    }

    @AfterEach
    void stopAll() {
        running.forEach(TestMember::close);
        running.clear();
    }

    private MemberSettings original(int ordinal, int servers) throws IOException {
        return TestMember.settings(root.resolve("test"), ordinal, servers);
    }

    private MemberSettings copy(int ordinal, int servers, Map<String, String> values) throws IOException {
        return TestMember.elsewhere(
                TestMember.settings(root.resolve("copy"), ordinal, servers, values),
                new MemberIdentity("copy", "dr", ordinal),
                "127.0.78." + (ordinal + 1));
    }

    private TestMember start(MemberSettings settings) {
        running.add(TestMember.start(settings));
        return running.getLast();
    }

    private List<TestMember> serving(MemberSettings... all) {
        List<TestMember> members = Stream.of(all).map(this::start).toList();
        members.forEach(member -> member.awaitReady(DEADLINE));
        return members;
    }

    private void snapshot(String volume) throws IOException {
        Path from = root.resolve("test").resolve(volume);
        Path to = Files.createDirectories(root.resolve("copy")).resolve(volume);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private Object ensembleOn(String volume) throws IOException {
        return JSON.std
                .mapFrom(Files.readString(root.resolve(volume + "/member.json")))
                .get("ensemble");
    }

    private Map<Path, Long> sizesIn(String folder) throws IOException {
        Map<Path, Long> sizes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root.resolve(folder))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sizes.put(file, Files.size(file));
            }
        }
        return sizes;
    }

    /** The third snapshot is of a later epoch, whose number the copy would otherwise use for other transactions. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void copiesFromDifferentTimesBecomeOneEnsembleBesideTheOriginal(int writesBeforeTheThirdJoins) throws Exception {
        MemberSettings[] originals = {original(0, 3), original(1, 3), original(2, 3)};
        List<TestMember> first = serving(originals);
        first.getFirst().create("/before", "kept");
        await().ignoreExceptions().until(() -> first.get(1).read("/before").equals("kept"));
        stopAll();
        snapshot("zk-0");
        snapshot("zk-1");
        serving(originals).getLast().create("/later", "of the original");
        stopAll();
        snapshot("zk-2");
        TestMember original = serving(originals).getFirst();

        TestMember early = serving(copy(0, 3, RESTORED), copy(1, 3, RESTORED)).getFirst();
        for (int i = 0; i < writesBeforeTheThirdJoins; i++) {
            early.create("/copy" + i, "of the copy");
        }
        TestMember late = serving(copy(2, 3, RESTORED)).getFirst();

        assertThat(late.read("/before")).isEqualTo("kept");
        for (int i = 0; i < writesBeforeTheThirdJoins; i++) {
            assertThat(late.read("/copy" + i)).isEqualTo("of the copy");
        }
        late.create("/copy", "of the copy");
        assertThatThrownBy(() -> late.read("/later")).isInstanceOf(NoNodeException.class);
        assertThat(late.read("/zookeeper/config"))
                .contains("dr-2.dr-headless.copy")
                .doesNotContain("zk-");
        assertThatThrownBy(() -> original.read("/copy")).isInstanceOf(NoNodeException.class);
        assertThat(original.read("/zookeeper/config")).doesNotContain("dr-");
        assertThat(ensembleOn("copy/zk-2")).isEqualTo(ensembleOn("copy/zk-0")).isNotEqualTo(ensembleOn("test/zk-0"));
    }

    @Test
    @Tag("long")
    void aCopyStartsOnlyAfterTheStepThatItsMessageNames_andLeavesTheBackupAlone() throws Exception {
        Path backup = root.resolve("backup");
        TestMember original = serving(TestMember.withBackup(withLog(original(0, 1), "test"), backup))
                .getFirst();
        original.create("/before", "kept");
        await().atMost(DEADLINE)
                .until(() -> original.get("/api/v1/member").body().contains("snapshotAt"));
        stopAll();
        snapshot("zk-0");
        snapshot("log");
        Map<Path, Long> archived = sizesIn("backup");
        Map<Path, Long> restored = sizesIn("copy/zk-0");

        for (Map<String, String> values : List.of(Map.<String, String>of(), Map.of("restoredFrom", "test/other"))) {
            assertThat(start(withLog(copy(0, 1, values), "copy")).failure())
                    .hasMessageContaining("set the chart's value restoredFrom=test/zk")
                    .hasMessageNotContaining("empty");
            stopAll();
        }
        assertThat(start(copy(0, 1, RESTORED)).failure()).hasMessageContaining("which is not mounted");
        stopAll();
        assertThat(sizesIn("copy/zk-0")).isEqualTo(restored);

        TestMember copy = serving(TestMember.withBackup(withLog(copy(0, 1, RESTORED), "copy"), backup))
                .getFirst();
        copy.create("/after", "of the copy");
        await().atMost(DEADLINE)
                .untilAsserted(() -> assertThat(copy.get("/api/v1/member").body())
                        .contains("holds the backup of ensemble " + ensembleOn("test/zk-0")));
        stopAll();
        assertThat(sizesIn("backup")).isEqualTo(archived);

        TestMember withoutValue = serving(withLog(copy(0, 1, Map.of()), "copy")).getFirst();
        assertThat(withoutValue.read("/before")).isEqualTo("kept");
        assertThat(withoutValue.read("/after")).isEqualTo("of the copy");
    }

    /** The members restart one by one, so that one has the new names while the others still have the old ones. */
    @Test
    @Tag("long")
    @Timeout(180)
    void volumesFromAnotherClusterDomainStartAfterTheStepThatTheMessageNames() throws Exception {
        serving(original(0, 3), original(1, 3), original(2, 3)).getFirst().create("/before", "kept");
        stopAll();
        TestNames.lead();
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            snapshot("zk-" + ordinal);
            TestNames.add("127.0.78." + (ordinal + 1), "zk-%d.zk-headless.test.svc.dr.example".formatted(ordinal));
        }
        await().until(() -> catchThrowable(() -> InetAddress.getByName(TestNames.host(0))) != null);

        List<TestMember> members = new ArrayList<>();
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            members.add(start(inOtherDomain(ordinal, Map.of())));
        }
        awaitReport(members.getFirst(), "domain cluster.local", "clusterDomain is dr.example", "restoredFrom=test/zk");
        assertThat(ensembleOn("copy/zk-0")).isEqualTo(ensembleOn("test/zk-0"));

        members.get(2).close();
        members.set(2, start(inOtherDomain(2, Map.of("restoredFrom", "earlier/zk"))));
        awaitReport(members.get(2), "domain cluster.local");
        assertThat(ensembleOn("copy/zk-2"))
                .as("with the value of an earlier restore")
                .isEqualTo(ensembleOn("test/zk-2"));

        restart(members, 2);
        awaitReport(members.get(2), "other-ensemble");
        restart(members, 1);
        members.get(1).awaitReady(DEADLINE);
        restart(members, 0);
        for (TestMember member : members) {
            member.awaitReady(DEADLINE);
            assertThat(member.read("/before")).isEqualTo("kept");
            assertThat(member.read("/zookeeper/config")).contains("dr.example").doesNotContain("cluster.local");
        }
        members.getFirst().create("/after", "of the copy");
        Object ensemble = ensembleOn("copy/zk-0");
        restart(members, 0);
        members.getFirst().awaitReady(DEADLINE);
        assertThat(members.getFirst().read("/after")).isEqualTo("of the copy");
        assertThat(ensembleOn("copy/zk-0")).isEqualTo(ensemble).isNotEqualTo(ensembleOn("test/zk-0"));
    }

    private MemberSettings inOtherDomain(int ordinal, Map<String, String> values) throws IOException {
        return TestMember.elsewhere(
                TestMember.settings(root.resolve("copy"), ordinal, 3, values),
                new MemberIdentity("test", "zk", ordinal),
                "127.0.78." + (ordinal + 1),
                "dr.example");
    }

    private void restart(List<TestMember> members, int ordinal) throws IOException {
        members.get(ordinal).close();
        members.set(ordinal, start(inOtherDomain(ordinal, RESTORED)));
    }

    private static void awaitReport(TestMember member, String... parts) {
        await().atMost(DEADLINE)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(member.get("/api/v1/member").body()).contains(parts));
    }

    /** The end of an epoch is missing, which only the index shows. */
    @Test
    @Tag("long")
    @Timeout(180)
    void aCopyThatLacksALogGetsNoVote_andHealsFromTheOthers() throws Exception {
        for (String path : List.of("/first", "/second")) {
            for (TestMember member : serving(original(0, 3), original(1, 3), original(2, 3))) {
                member.create(path + member.member().settings().identity().ordinal(), "kept");
            }
            stopAll();
        }
        for (String volume : List.of("zk-0", "zk-1", "zk-2")) {
            snapshot(volume);
        }
        DatabaseFiles files = Layout.MEMBER.below(root.resolve("copy/zk-2")).files();
        for (Path snapshot : files.snapshotsAfter(0)) {
            Files.delete(snapshot);
        }
        Files.delete(files.listLogs().getFirst().file());
        assertThat(files.read().starts()).isFalse();

        TestMember refused = start(copy(2, 3, RESTORED));
        MemberFailure failure = refused.failure();
        assertThat(failure.code()).isEqualTo(MemberExit.DATABASE_UNREADABLE);

        serving(copy(0, 3, RESTORED), copy(1, 3, RESTORED));
        MemberParts parts = refused.member();
        new RefusedStart(parts.healing(), parts.disk().get().orElseThrow())
                .await(Optional.of(((DamagedDatabase) failure.getCause()).state()));
        refused.close();
        assertThat(serving(copy(2, 3, RESTORED)).getFirst().read("/first2")).isEqualTo("kept");
    }

    private MemberSettings withLog(MemberSettings settings, String namespace) throws IOException {
        return TestMember.withTxnLog(settings, root.resolve(namespace).resolve("log"));
    }
}
