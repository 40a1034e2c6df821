package io.arkeeper.member;

import static io.arkeeper.testing.GoldenJson.assertWritten;
import static io.arkeeper.testing.GoldenJson.assertWrittenAndRead;
import static java.util.Optional.empty;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldCredentials;
import io.arkeeper.core.adopt.OldServers;
import io.arkeeper.core.backup.RestoreOrder;
import io.arkeeper.core.database.DatabaseContent;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Epochs;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.LogContent;
import io.arkeeper.core.database.LogPart;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.core.database.ZxidRun;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.recovery.RepairRoom;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.SwitchOrder;
import io.arkeeper.member.disk.AdoptionNote;
import io.arkeeper.member.disk.DiskPaths;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.RestoreFiles;
import io.arkeeper.member.repair.Repair;
import io.arkeeper.member.storage.DatabaseReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JSON about a member's volume. */
final class MemberJsonTest {

    @Test
    void database() {
        Instant lastAt = Instant.parse("2026-11-23T09:00:00Z");
        List<LogPart> parts = List.of(
                new ZxidRun(16, 4, 6, 3, lastAt),
                Finding.damage("log.4", 16, "a checksum differs"),
                new ZxidRun(99, 8, 9, 2, lastAt));
        DatabaseState full = DatabaseState.of(new DatabaseContent(
                List.of(new SnapshotContent("snapshot.3", 3, OptionalLong.empty(), 11, 12, empty())),
                List.of(new LogContent("log.4", 4, parts)),
                new Epochs(OptionalLong.of(14), OptionalLong.of(13), List.of()),
                empty(),
                0,
                List.of()));
        DatabaseState sparse = DatabaseState.of(new DatabaseContent(
                List.of(),
                List.of(),
                new Epochs(OptionalLong.empty(), OptionalLong.empty(), List.of()),
                empty(),
                0,
                List.of()));

        assertWritten("member-disk", new DatabaseReport(full).fields(), new DatabaseReport(sparse).fields());
    }

    @Test
    void databaseWithAReadError() {
        Instant lastAt = Instant.parse("2026-11-23T09:00:00Z");
        List<LogPart> parts =
                List.of(new ZxidRun(16, 4, 6, 3, lastAt), Finding.readError("log.4", 99, "Input/output error"));
        Epochs epochs = new Epochs(OptionalLong.of(14), OptionalLong.of(13), List.of());
        List<LogContent> logs = List.of(new LogContent("log.4", 4, parts));
        List<SnapshotContent> snapshots =
                List.of(new SnapshotContent("snapshot.3", 3, OptionalLong.empty(), 11, 12, empty()));

        assertWritten(
                "member-disk-read-error",
                new DatabaseReport(
                                DatabaseState.of(new DatabaseContent(snapshots, logs, epochs, empty(), 0, List.of())))
                        .fields(),
                new DatabaseReport(
                                DatabaseState.of(new DatabaseContent(List.of(), logs, epochs, empty(), 0, List.of())))
                        .fields());
    }

    @Test
    void room() {
        assertWrittenAndRead(
                "member-room",
                RepairRoom::toMap,
                json -> Tree.strict(json).as(RepairRoom.class),
                new RepairRoom(
                        4,
                        1,
                        2,
                        OptionalLong.of(3),
                        Optional.of("it is read-only"),
                        Optional.of("it is full"),
                        Optional.of("it is tight")),
                new RepairRoom(0, 0, 0, OptionalLong.empty(), empty(), empty(), empty()));
    }

    @Test
    void copies(@TempDir Path volume) throws IOException {
        try (MemberDisk disk = MemberDisk.open(volume, empty())) {
            Repair repair =
                    new Repair(null, () -> Optional.of(disk), Optional::empty, Optional::empty, Optional::empty);
            Map<String, Object> sparse = repair.copies();
            Path copy = Files.createDirectory(volume.resolve("set-aside"));
            Files.writeString(copy.resolve("log.1"), "12345");
            Files.setLastModifiedTime(copy, FileTime.from(Instant.parse("2026-11-23T09:00:00.250Z")));
            String full = JSON.std.asString(repair.copies()).replace(volume.toString(), "/data");

            assertWritten("member-copies", JSON.std.mapFrom(full), sparse);
        }
    }

    /** The order of a restore has the same fields in a request and on the volume. */
    @Test
    void restoreOrder(@TempDir Path volume) {
        RestoreFiles files = new RestoreFiles(new DiskPaths(volume, empty()));
        Path file = volume.resolve("restore/expected.json");
        EnsembleId ensemble = new EnsembleId("00000000000000f3");

        assertWrittenAndRead(
                "restore-order",
                order -> {
                    files.expect(order);
                    try {
                        return new TreeMap<>(JSON.std.mapFrom(Files.readString(file)));
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                },
                json -> {
                    try {
                        Files.writeString(
                                file,
                                JSON.std
                                        .with(JSON.Feature.WRITE_NULL_PROPERTIES)
                                        .asString(json));
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                    return files.expected().orElseThrow();
                },
                new RestoreOrder(ensemble, new MemberId(2), 6, Set.of(new MemberId(3), new MemberId(1))),
                new RestoreOrder(ensemble, new MemberId(1), 0, Set.of()));
    }

    /** An order that passes reaches the question whether the member adopts an ensemble, which ends it here. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"id":"a","epoch":4,"skip":0,"restorable":"0x6"}    | passes
            {"id":"a","epoch":4,"restorable":"0x6","newer":1}   | passes
            {"id":"a","epoch":4,"skip":1,"restorable":"0x6"}    | does not skip
            {"id":"a","epoch":4,"skip":"0","restorable":"0x6"}  | cannot be used
            {"id":"a","epoch":4,"skip":null,"restorable":"0x6"} | cannot be used
            {"epoch":4,"restorable":"0x6"}                      | cannot be used
            {"id":7,"epoch":4,"restorable":"0x6"}               | cannot be used
            {"id":"a","restorable":"0x6"}                       | cannot be used
            {"id":"a","epoch":"4","restorable":"0x6"}           | cannot be used
            {"id":"a","epoch":4}                                | cannot be used
            {"id":"a","epoch":4,"restorable":6}                 | cannot be used
            zk-0                                                | is not JSON
            """)
    void recoveryOrder(String order, String outcome, @TempDir Path volume) throws IOException {
        try (MemberDisk disk = MemberDisk.open(volume, empty())) {
            Repair repair = new Repair(
                    null,
                    () -> Optional.of(disk),
                    () -> {
                        throw new IllegalStateException("passes");
                    },
                    Optional::empty,
                    Optional::empty);

            assertThatThrownBy(() -> {
                        throw new IllegalStateException(repair.recover(order).reason());
                    })
                    .hasMessageContaining(outcome);
        }
    }

    @Test
    void adoptionNote(@TempDir Path volume) {
        DiskPaths paths = new DiskPaths(volume, empty());
        FollowOrder follow = new FollowOrder(OldServers.parse("1=zk1:2888:3888"), OldCredentials.NONE, Map.of());
        SwitchOrder order = new SwitchOrder(2, 6, new EnsembleId("00000000000000f3"), Coverage.VERIFIED);

        assertWrittenAndRead(
                "volume-adoption",
                note -> written(note, paths),
                json -> read(json, paths),
                new AdoptionNote(AdoptionPhase.HELD, Optional.of(follow), Optional.of(order)),
                new AdoptionNote(AdoptionPhase.WAITING, empty(), empty()));
    }

    private static Map<String, Object> written(AdoptionNote note, DiskPaths paths) {
        try {
            note.write(paths);
            return JSON.std.mapFrom(paths.root().resolve("adoption.json").toFile());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static AdoptionNote read(Map<?, ?> json, DiskPaths paths) {
        try {
            JSON.std
                    .with(JSON.Feature.WRITE_NULL_PROPERTIES)
                    .write(json, paths.root().resolve("adoption.json").toFile());
            return AdoptionNote.read(paths).orElseThrow();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
