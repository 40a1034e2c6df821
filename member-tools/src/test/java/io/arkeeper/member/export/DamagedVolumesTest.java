package io.arkeeper.member.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.MemberExit;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.DatabaseState.Completeness;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.backup.store.FolderStore;
import io.arkeeper.member.repair.DatabaseCheck;
import io.arkeeper.member.server.store.CheckedTxnSnapLog;
import io.arkeeper.member.storage.ByteSink;
import io.arkeeper.member.storage.DamagedDatabase;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.member.storage.DatabaseRewrite;
import io.arkeeper.member.storage.FuzzyTree;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.storage.LoadedDatabase;
import io.arkeeper.member.storage.LogRecords;
import io.arkeeper.member.storage.LogTail;
import io.arkeeper.member.storage.ReplayedTree;
import io.arkeeper.testing.FileDamage;
import io.arkeeper.testing.FileDamage.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FilePadding;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random histories in each layout, with one damaged file. The verdict must fit the damage, and each reader must give the tree that
 * the model has at the verdict's zxid. {@code -Dseed=N} begins with another seed, and {@code -Drounds=N} takes more.
 *
 * <p>To reproduce the bug in plain ZooKeeper 3.10.0, start one server, create a hundred znodes, and stop it. Overwrite a page in
 * the middle of its log with zeros, and start it. It should refuse to start, but serves only the znodes before that page.
 */
final class DamagedVolumesTest {

    private static final long FIRST_SEED = Long.getLong("seed", 0);
    private static final int ROUNDS = Integer.getInteger("rounds", 200);

    private final long padding = FilePadding.getPreAllocSize();
    private final Map<Completeness, Integer> verdicts = new EnumMap<>(Completeness.class);

    @TempDir
    private Path root;

    private VolumeHistory history;
    private DatabaseFiles files;

    @BeforeEach
    void padLess() {
        FilePadding.setPreallocSize(16_384);
    }

    @AfterEach
    void padAsBefore() {
        FilePadding.setPreallocSize(padding);
    }

    @Test
    void theVerdictAndEachReaderAgreeWithTheModel() throws IOException {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + ROUNDS; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Path volume = Files.createDirectory(root.resolve("volume"));
            Layout layout = Layout.ON_VOLUME
                    .get(random.nextInt(Layout.ON_VOLUME.size()))
                    .below(volume);
            boolean isMember = random.nextInt(3) > 0;
            history = new VolumeHistory(random, layout, isMember);
            files = layout.files();
            assertThat(DatabaseLocator.named(volume, Optional.empty())).contains(files);
            DatabaseState sound = files.readForStart();
            boolean hitsAnyFile = random.nextInt(3) == 0;
            List<Path> all = Stream.concat(
                            Directories.list(files.snapshots()).stream(), Directories.list(files.logs()).stream())
                    .distinct()
                    .filter(file -> !file.getFileName().toString().endsWith("Epoch"))
                    .filter(file -> hitsAnyFile || isNeeded(file, sound))
                    .toList();
            FileDamage damage = FileDamage.inflict(
                    List.of(Kind.values()).get(random.nextInt(Kind.values().length)),
                    all.get(random.nextInt(all.size())),
                    random);
            List<Finding> findings = files.read().findings();
            try {
                compare(layout, sound, damage, isMember);
            } catch (AssertionError | IOException e) {
                throw new AssertionError("seed %d: %s, %s, %s: %s".formatted(seed, history, damage, findings, e), e);
            }
            Directories.delete(volume);
        }
        assertThat(verdicts).containsKeys(Completeness.COMPLETE, Completeness.INCOMPLETE, Completeness.UNREADABLE);
    }

    private void compare(Layout layout, DatabaseState sound, FileDamage damage, boolean isMember) throws IOException {
        DatabaseState state = files.read();
        verdicts.merge(state.completeness(), 1, Integer::sum);
        assertThat(sound.findings()).as("findings before the damage").noneMatch(Finding::isDamage);
        assertThat(sound.restorable()).as("the zxid before the damage").isEqualTo(history.last());
        assertThat(files.readForStart().obstacle()).as("the start's obstacle").isEqualTo(state.obstacle());
        assertThat(files.readForStart().restorable()).as("the start's zxid").isEqualTo(state.restorable());
        if (damage.kind() == Kind.NONE || !isNeeded(damage.file(), sound)) {
            assertThat(state.obstacle())
                    .as("the obstacle, although no needed file was hit")
                    .isEmpty();
        }
        if (!isMember && isNeeded(damage.file(), sound) && isHiddenByANewEpoch(damage, sound)) {
            return;
        }
        Path newestLog = files.logs().resolve(sound.logs().getLast().file());
        boolean looksLikeACrash = damage.canShorten()
                && damage.file().equals(newestLog)
                && state.logs().stream().anyMatch(log -> newestLog.endsWith(log.file()) && log.records() > 0);
        if (state.starts() && !looksLikeACrash) {
            assertThat(state.restorable())
                    .as("the zxid of a database that starts")
                    .isEqualTo(history.last());
        }
        compareCheck(layout, state);
        if (state.completeness() == Completeness.UNREADABLE) {
            assertThat(ExportProgram.export(files, new FolderStore(root.resolve("volume"))))
                    .startsWith("FAILED");
        } else {
            Map<String, String> expected = history.treeAt(state.restorable()).orElseThrow(AssertionError::new);
            compareExport(state, expected);
            compareBackup(sound);
            assertThat(LoadedDatabase.of(files, state, -1, -1).znodes())
                    .as("adopt")
                    .isEqualTo(expected.size() + 5L);
            compareStart(layout, state, expected);
        }
    }

    /** Plain ZooKeeper's files do not say where an epoch ended, or that the snapshot at its end was a full copy. */
    private static boolean isHiddenByANewEpoch(FileDamage damage, DatabaseState sound) {
        SnapshotContent snapshot = sound.snapshot().orElseThrow();
        return damage.canShorten() || (damage.file().endsWith(snapshot.file()) && Zxid.counter(snapshot.zxid()) == 0);
    }

    private static boolean isNeeded(Path file, DatabaseState sound) {
        String name = file.getFileName().toString();
        return sound.snapshot().orElseThrow().file().equals(name)
                || sound.logs().stream().anyMatch(log -> log.file().equals(name));
    }

    private static void compareCheck(Layout layout, DatabaseState state) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        MemberExit exit = new DatabaseCheck(Map.of(), out, out)
                .run(List.of(
                        layout.data().toString(), "--txn-log", layout.logs().toString()));

        assertThat(exit)
                .as(output.toString(UTF_8))
                .isEqualTo(state.isSound() ? MemberExit.OK : MemberExit.DATABASE_UNREADABLE);
        if (!state.starts()) {
            assertThat(output.toString(UTF_8))
                    .contains("DAMAGED  " + state.obstacle().orElseThrow().file())
                    .doesNotContain("nothing is lost");
        }
    }

    private void compareExport(DatabaseState state, Map<String, String> expected) throws IOException {
        FolderStore folder = new FolderStore(Files.createDirectory(root.resolve("volume/export")));
        assertThat(ExportProgram.export(files, folder)).startsWith(state.starts() ? "COMPLETE" : "DAMAGED");

        Archive archive = new Archive(folder, new Keys(Optional.empty(), List.of()));
        ReplayedTree restored = Replay.to(new Moment.Latest(), archive, archive.catalog(), _ -> {})
                .tree();
        Map<String, String> content = new TreeMap<>();
        for (String child : restored.znode("/").orElseThrow().children()) {
            content.put(
                    child,
                    VolumeHistory.text(restored.znode("/" + child).orElseThrow().data()));
        }
        content.remove("zookeeper");
        assertThat(content).as("the restored export").isEqualTo(expected);
    }

    /** The backup may stop early, but it skips no transaction. */
    private void compareBackup(DatabaseState sound) throws IOException {
        LogTail log = new LogTail(files.snapshots(), files.logs());
        LogTail.Cursor at = log.after(new Position(sound.history().after(), Instant.EPOCH));
        ByteSink records = new ByteSink();
        for (var next = log.read(at, history.last(), records, Integer.MAX_VALUE);
                next.isPresent()
                        && !next.get().equals(at)
                        && log.damagedBetween(at, next.get()).isEmpty();
                next = log.read(at, history.last(), records, Integer.MAX_VALUE)) {
            LogRecords first = new LogRecords(Arrays.copyOf(records.array(), records.size()));
            assertThat(first.next()).isTrue();
            assertThat(first.position().zxid())
                    .as("the backup's next transaction")
                    .isEqualTo(history.after(at.last().zxid()));
            at = next.get();
            records.reset();
        }
    }

    /** A refused start changes nothing, and goes on from the last good transaction once that loss is accepted. */
    private void compareStart(Layout layout, DatabaseState state, Map<String, String> expected) throws IOException {
        if (!state.starts()) {
            assertThatThrownBy(() -> start(layout)).isInstanceOf(DamagedDatabase.class);
            assertThat(files.read()).as("after a refused start").isEqualTo(state);
            if (!state.isRecoverable()) {
                return;
            }
            DatabaseRewrite.order(
                    files.snapshots(), new DatabaseRewrite.Order(99, List.of(), OptionalLong.of(state.restorable())));
            DatabaseRewrite.carryOut(files);
        }
        assertThat(start(layout)).as("the first start").isEqualTo(expected);
        assertThat(start(layout)).as("the second start").isEqualTo(expected);
    }

    private static Map<String, String> start(Layout layout) throws IOException {
        DataTree tree = new FuzzyTree();
        FileTxnSnapLog member =
                new CheckedTxnSnapLog(layout.logs().toFile(), layout.data().toFile());
        member.restore(tree, new HashMap<>(), (_, _, _) -> {});
        member.close();
        return VolumeHistory.content(tree);
    }
}
