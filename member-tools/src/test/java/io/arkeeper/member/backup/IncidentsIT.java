package io.arkeeper.member.backup;

import static io.arkeeper.member.backup.ModelClients.LEADER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.member.backup.ModelClients.Op;
import io.arkeeper.member.backup.OfferedUndo.Point;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.Place;
import io.arkeeper.member.backup.history.Scope;
import io.arkeeper.member.backup.store.FolderStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which deletions {@code history} joins, and which restore it offers. */
final class IncidentsIT {
    @TempDir
    private Path root;

    @AutoClose
    private TestLeader leader;

    private Archive archive;
    private TestBackup backup;
    private ModelClients clients;
    private long app;
    private long job;

    @BeforeEach
    void begin() throws Exception {
        leader = new TestLeader(root);
        archive = new Archive(new FolderStore(root.resolve("target")), new Keys(Optional.empty(), List.of()));
        backup = new TestBackup(leader, archive, Duration.ofDays(7)).lead(new EnsembleId("a".repeat(16)));
        backup.work();
        clients = new ModelClients(leader);
        app = clients.open();
        job = clients.open();
        clients.create(app, "/app", "/app/t");
    }

    private void fill(String folder, int from, int to) throws IOException {
        clients.create(
                app,
                IntStream.range(from, to).mapToObj(each -> folder + "/n" + each).toArray(String[]::new));
    }

    private void snapshot() throws Exception {
        backup.snapshotWanted.set(true);
        backup.work();
    }

    private OfferedUndo offered(String path) throws Exception {
        backup.work();
        return OfferedUndo.read(archive, new Scope(path, true), 50, Optional.empty(), Optional.empty());
    }

    @Test
    void twoSessionsAreOneIncident_whicheverOfItsPathsIsAskedFor() throws Exception {
        clients.create(app, "/app/t/a", "/app/t/b");
        Point whole = new Point("/app/t", leader.committed());
        clients.delete(app, List.of("/app/t/a"));
        clients.delete(job, List.of("/app/t/b", "/app/t"));

        for (String path : List.of("/app/t", "/app", "/", "/app/t/b")) {
            assertThat(offered(path).point()).as(path).isEqualTo(whole);
            assertThat(offered(path).effects())
                    .containsExactly(entry("RESTORED", List.of("/app/t", "/app/t/a", "/app/t/b")));
        }
    }

    @Test
    @Tag("long")
    void theConsolesRoundsAreOneIncident() throws Exception {
        for (int from = 0; from < 60_000; from += 2000) {
            fill("/app/t", from, from + 2000);
        }
        List<Op> all = clients.subtree("/app/t").stream().map(Op::delete).toList();
        Point whole = new Point("/app/t", leader.committed());
        for (int from = 0; from < all.size(); from += 2000) {
            if (from == 24_000 || from == 46_000) {
                clients.close(job);
                job = clients.open();
            }
            clients.run(job, all.subList(from, Math.min(all.size(), from + 2000)));
        }

        assertThat(offered("/app/t"))
                .extracting(OfferedUndo::point, OfferedUndo::znodes)
                .containsExactly(whole, 60_001L);
    }

    @Test
    void anEmptiedFolderIsOffered_alsoAfterMoreChangesThanAreListed() throws Exception {
        fill("/app/t", 0, 40);
        Point whole = new Point("/app/t", leader.committed());
        clients.delete(job, clients.below("/app/t"));
        assertThat(offered("/app/t").point()).isEqualTo(whole);
        for (int write = 0; write < 60; write++) {
            clients.set(app, "/app");
        }

        assertThat(offered("/app"))
                .extracting(OfferedUndo::point, OfferedUndo::znodes)
                .containsExactly(whole, 40L);
    }

    @Test
    void whatTheApplicationCreatesAgainIsNamed_andNotOffered() throws Exception {
        clients.create(app, "/app/t/a", "/app/t/master", "/app/t/master/x");
        clients.createEphemeral(app, "/app/t/live");
        Point whole = new Point("/app/t", leader.committed());
        clients.delete(job, clients.subtree("/app/t"));
        clients.create(app, "/app/t", "/app/t/new", "/app/t/locks");
        clients.createEphemeral(app, "/app/t/locks/1");
        clients.createEphemeral(app, "/app/t/master");
        clients.set(app, "/app/t");

        OfferedUndo offered = offered("/app/t");

        assertThat(offered.point()).isEqualTo(whole);
        assertThat(offered.effects())
                .containsOnly(
                        entry("RESTORED", List.of("/app/t/a")),
                        entry("REVERTED", List.of("/app/t")),
                        entry("REMOVED", List.of("/app/t/new")),
                        entry("EPHEMERAL", List.of("/app/t/live")),
                        entry("BLOCKED", List.of("/app/t/master", "/app/t/master/x")),
                        entry("KEPT", List.of("/app/t/locks", "/app/t/locks/1")));
    }

    @Test
    void anUpdateBeforeDeleteallIsNoPartOfIt() throws Exception {
        clients.create(app, "/app/t/d0", "/app/t/d1", "/app/t/d1/x", "/app/t/d1/y");
        clients.run(job, List.of(Op.set("/app/t/d0"), Op.create("/app/t/d3"), Op.delete("/app/t/d1/x")));
        long updated = leader.committed();
        clients.delete(job, clients.subtree("/app/t"));

        assertThat(offered("/app/t").point()).isEqualTo(new Point("/app/t", updated));
        assertThat(offered("/app/t").leftOut()).containsExactly(new Point("/app/t/d1/x", updated - 1));
    }

    @Test
    void aJobThatMeetsANewChildAndTriesAgainIsOneIncident() throws Exception {
        fill("/app/t", 0, 5);
        Point whole = new Point("/app/t", leader.committed());
        clients.delete(job, clients.below("/app/t"));
        clients.create(app, "/app/t/late");
        clients.delete(job, clients.subtree("/app/t"));

        assertThat(offered("/app").point()).isEqualTo(whole);
        assertThat(offered("/app").paths("INTERIM")).containsExactly("/app/t/late");
    }

    @Test
    void anAccidentThatIsRepeatedAfterARefillIsANewIncident() throws Exception {
        for (int round = 0; round < 4; round++) {
            fill("/app/t", round * 10, round * 10 + 10);
            Point whole = new Point("/app/t", leader.committed());
            clients.delete(job, clients.below("/app/t"));

            assertThat(offered("/app").point()).isEqualTo(whole);
        }
    }

    @Test
    void aConsumersDeletionsBeforeItAreNoPartOfIt_butAreNamed() throws Exception {
        clients.create(app, "/app/t/config", "/app/t/queue");
        for (int item = 0; item < 3; item++) {
            fill("/app/t/queue", item, item + 1);
            clients.delete(app, clients.below("/app/t/queue"));
        }
        Point whole = new Point("/app/t", leader.committed());
        clients.delete(job, clients.subtree("/app/t"));

        assertThat(offered("/app").point()).isEqualTo(whole);
        assertThat(offered("/app").leftOut())
                .map(Point::path)
                .containsExactly("/app/t/queue/n2", "/app/t/queue/n1", "/app/t/queue/n0");
    }

    @Test
    void containersThatTheLeaderRemovesAfterwardsBelongToIt() throws Exception {
        clients.createContainer(app, "/app/c");
        clients.createContainer(app, "/app/c/d");
        fill("/app/c/d", 0, 3);
        Point whole = new Point("/app/c", leader.committed());
        clients.delete(job, clients.below("/app/c/d"));
        for (String container : clients.subtree("/app/c")) {
            leader.pass(Duration.ofMinutes(1));
            clients.delete(LEADER, List.of(container));
        }

        assertThat(offered("/app").point()).isEqualTo(whole);
    }

    @Test
    void deletionsBesideItAndInAnotherApplicationDoNotWidenTheRestore_butAreNamed() throws Exception {
        clients.create(app, "/app/t/a", "/app/t/b", "/app/tmp", "/other", "/other/x");
        Point beside = new Point("/app/tmp", leader.committed());
        clients.delete(app, List.of("/app/tmp"));
        Point whole = new Point("/app/t", leader.committed());
        clients.delete(job, clients.subtree("/app/t"));
        Point other = new Point("/other", leader.committed());
        clients.delete(job, clients.subtree("/other"));

        assertThat(offered("/").point()).isEqualTo(whole);
        assertThat(offered("/").leftOut()).containsExactly(other, beside);
    }

    @Test
    void aSlowScriptWithASessionForEachZnodeIsOneIncident_alsoInSeveralFolders() throws Exception {
        clients.create(app, "/app/t/a", "/app/t/a/x", "/app/t/b", "/app/t/b/x", "/app/t/c", "/app/t/c/x");
        long whole = -1;
        for (String path : List.of("/app/t/a/x", "/app/t/b/x", "/app/t/c/x")) {
            long session = clients.open();
            whole = whole < 0 ? leader.committed() : whole;
            clients.delete(session, List.of(path));
            clients.close(session);
            leader.pass(Duration.ofMinutes(4));
        }

        assertThat(offered("/app").point()).isEqualTo(new Point("/app/t", whole));
    }

    @Test
    void aDeletionAfterALongPauseIsAnotherIncident_andTheEarlierOneIsNamed() throws Exception {
        clients.create(app, "/app/t/a", "/app/t/b");
        Point earlier = new Point("/app/t/a", leader.committed());
        clients.delete(job, List.of("/app/t/a"));
        leader.pass(Duration.ofDays(1));
        clients.delete(job, clients.subtree("/app/t"));

        assertThat(offered("/app").point()).isEqualTo(new Point("/app/t", earlier.zxid() + 1));
        assertThat(offered("/app").leftOut()).containsExactly(earlier);
    }

    @Test
    void anIncidentIsWhole_alsoIfTheWindowAndSnapshotsCutIt() throws Exception {
        fill("/app/t", 0, 6);
        List<String> all = clients.subtree("/app/t");
        Point whole = new Point("/app/t", leader.committed());
        clients.delete(job, all.subList(0, 2));
        snapshot();
        clients.delete(job, all.subList(2, 4));
        long cut = leader.committed();
        clients.delete(job, all.subList(4, 7));
        backup.work();

        OfferedUndo offered = OfferedUndo.read(
                archive,
                new Scope("/app", true),
                50,
                Optional.of(new Place(archive.outlines().getFirst(), cut)),
                Optional.of(new Place(archive.outlines().getFirst(), cut + 1)));

        assertThat(offered).extracting(OfferedUndo::point, OfferedUndo::znodes).containsExactly(whole, 7L);
    }

    @Test
    void aLargerIncidentThatIsUndoneAlreadyIsNotOffered() throws Exception {
        fill("/app/t", 0, 6);
        clients.create(app, "/other", "/other/x");
        Point missing = new Point("/other", leader.committed());
        clients.delete(job, clients.subtree("/other"));
        clients.delete(job, clients.below("/app/t"));
        fill("/app/t", 0, 6);

        assertThat(offered("/").point()).isEqualTo(missing);
    }
}
