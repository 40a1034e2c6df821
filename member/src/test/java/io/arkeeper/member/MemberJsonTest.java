package io.arkeeper.member;

import static io.arkeeper.testing.GoldenJson.assertWritten;
import static io.arkeeper.testing.GoldenJson.assertWrittenAndRead;
import static java.util.Optional.empty;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldCredentials;
import io.arkeeper.core.adopt.OldServers;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Epochs;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.LogContent;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.core.database.ZxidRun;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.SwitchOrder;
import io.arkeeper.member.disk.AdoptionNote;
import io.arkeeper.member.disk.DiskPaths;
import io.arkeeper.member.server.files.DatabaseReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JSON about a member's volume. */
final class MemberJsonTest {

    @Test
    void database() {
        Finding damage = new Finding("log.4", 16, "a checksum differs", Finding.Weight.DAMAGE);
        Optional<Instant> lastAt = Optional.of(Instant.parse("2026-11-23T09:00:00Z"));
        DatabaseState full = new DatabaseState(
                List.of(new SnapshotContent("snapshot.3", 3, OptionalLong.empty(), 11, 12, empty())),
                List.of(new LogContent(
                        "log.4",
                        4,
                        List.of(new ZxidRun(4, 6, 3)),
                        List.of(new ZxidRun(8, 9, 2)),
                        lastAt,
                        List.of(damage))),
                new Epochs(OptionalLong.of(14), OptionalLong.of(13), List.of()),
                6,
                9,
                lastAt,
                2,
                true,
                List.of(damage));
        DatabaseState sparse = DatabaseState.of(
                List.of(), List.of(), new Epochs(OptionalLong.empty(), OptionalLong.empty(), List.of()));

        assertWritten("member-disk", new DatabaseReport(full).fields(), new DatabaseReport(sparse).fields());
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
