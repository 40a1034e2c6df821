package io.arkeeper.member;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.member.database.DatabaseFiles;
import io.arkeeper.member.database.DatabaseReport;
import io.arkeeper.member.database.DatabaseSearch;
import io.arkeeper.member.database.FirstSnapshot;
import io.arkeeper.member.disk.DiskFailures;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.VolumeTakeover;
import io.arkeeper.member.log.LogFormat;
import io.arkeeper.member.log.LogLevel;
import io.arkeeper.member.log.Logging;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What {@code arkeeper adopt --volumes} runs in a pod that mounts the volumes of one old server:
 *
 * <pre>
 *   VolumeTool REPORT inspect   OLD[,OLD...]
 *   VolumeTool REPORT take-over DATA[,LOG]
 *   VolumeTool REPORT give-back DATA[,LOG]
 *   VolumeTool REPORT copy      OLD[,OLD...] DATA[,LOG]
 *   VolumeTool REPORT nothing
 * </pre>
 *
 * <p>It writes a JSON object, or the reason of its failure, to the file REPORT: the container's termination message.
 */
public final class VolumeTool {

    private VolumeTool() {}

    public static void main(String[] arguments) throws IOException {
        Logging.configure(LogLevel.ERROR, LogFormat.TEXT);
        Path report = Path.of(arguments[0]);
        try {
            Files.writeString(report, JSON.std.asString(run(List.of(arguments).subList(1, arguments.length))));
            System.exit(MemberExit.OK.number());
        } catch (MemberFailure e) {
            Files.writeString(report, e.getMessage());
            System.exit(e.code().number());
        }
    }

    static Map<String, Object> run(List<String> arguments) {
        if (arguments.equals(List.of("nothing"))) {
            return Map.of();
        }
        List<Path> source = volumes(arguments.get(1));
        List<Path> target = volumes(arguments.getLast());
        try {
            return switch (arguments.getFirst()) {
                case "inspect" -> inspect(source);
                case "take-over" -> change(target, VolumeTakeover::takeOver);
                case "give-back" -> change(target, VolumeTakeover::giveBack);
                case "copy" -> {
                    DatabaseFiles files = DatabaseSearch.on(source).orElseThrow();
                    yield change(target, takeover -> takeover.copy(files));
                }
                default -> throw new IllegalArgumentException("unknown action " + arguments.getFirst());
            };
        } catch (IOException e) {
            throw DiskFailures.of(source.getFirst(), e);
        }
    }

    private static List<Path> volumes(String list) {
        return Stream.of(list.split(",")).map(Path::of).toList();
    }

    private static Map<String, Object> change(List<Path> volumes, Consumer<VolumeTakeover> change) throws IOException {
        try (MemberDisk disk =
                MemberDisk.open(volumes.getFirst(), volumes.stream().skip(1).findFirst())) {
            change.accept(disk.takeover());
        }
        return inspect(volumes);
    }

    private static Map<String, Object> inspect(List<Path> volumes) throws IOException {
        Optional<DatabaseFiles> found = DatabaseSearch.on(volumes);
        if (found.isEmpty()) {
            return Map.of("sentence", "There is no database here.");
        }
        DatabaseFiles files = found.get();
        DatabaseState state = FirstSnapshot.assumedIn(files.read());
        String damage = state.firstDamage().map(finding -> finding + ". ").orElse("");
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("sentence", damage + new DatabaseReport(state).sentence());
        report.put("usable", state.starts() && state.seen() <= state.restorable());
        report.put("zxid", state.restorable());
        report.put("snapshotVolume", indexOf(files.snapshots(), volumes));
        if (!state.logs().isEmpty()) {
            report.put("logVolume", indexOf(files.logs(), volumes));
        }
        report.put("writable", isWritable(files.snapshots(), volumes) && isWritable(files.logs(), volumes));
        report.put("ofMember", volumes.stream().anyMatch(volume -> Files.exists(volume.resolve("member.json"))));
        return report;
    }

    private static int indexOf(Path directory, List<Path> volumes) {
        return volumes.indexOf(
                volumes.stream().filter(directory::startsWith).findFirst().orElseThrow());
    }

    /** Some kinds of volume ignore {@code fsGroup}, so their files still belong to the old server's user. */
    private static boolean isWritable(Path directory, List<Path> volumes) {
        Path volume = volumes.get(indexOf(directory, volumes));
        return Stream.iterate(directory, path -> path.startsWith(volume), Path::getParent)
                .allMatch(Files::isWritable);
    }
}
