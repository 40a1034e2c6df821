package io.arkeeper.member.repair;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.storage.AmbiguousFolders;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.member.storage.DatabaseReport;
import io.arkeeper.member.storage.FirstSnapshot;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * {@code io.arkeeper.member.Main check [-o json] [--txn-log DIR] [DIR...]}: reads databases and says what is damaged.
 *
 * <p>It writes nothing and takes no lock, so it can check a volume that is in use. A record that is being written then
 * looks as if it were cut short.
 */
public final class DatabaseCheck {

    public static final String USAGE = "check [-o table|json] [--txn-log DIR] [DIR...]";

    private static final String NAME_BOTH = "name the server's dataDir, and its dataLogDir with --txn-log";

    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;
    private final List<Path> directories = new ArrayList<>();
    private Optional<Path> txnLog = Optional.empty();
    private boolean json;

    public DatabaseCheck(Map<String, String> environment, PrintStream out, PrintStream err) {
        this.environment = environment;
        this.out = out;
        this.err = err;
    }

    public MemberExit run(List<String> arguments) {
        try {
            read(arguments);
            return check();
        } catch (AmbiguousFolders e) {
            err.println("error: %s; %s".formatted(e.getMessage(), NAME_BOTH));
            return MemberExit.BAD_CONFIGURATION;
        } catch (IllegalArgumentException e) {
            err.println("error: " + e.getMessage());
            return MemberExit.BAD_CONFIGURATION;
        } catch (IOException e) {
            err.println("error: the disk cannot be read (%s), so the files cannot be checked; see the node's log"
                    .formatted(e));
            return MemberExit.DISK_NOT_WRITABLE;
        }
    }

    private void read(List<String> arguments) {
        List<String> left = new ArrayList<>(arguments);
        while (!left.isEmpty()) {
            String argument = left.removeFirst();
            switch (argument) {
                case "-o", "--output" -> json = format(value(argument, left));
                case "--txn-log" -> txnLog = Optional.of(Path.of(value(argument, left)));
                default -> {
                    if (argument.startsWith("-")) {
                        throw new IllegalArgumentException(
                                "unknown option '%s', expected %s".formatted(argument, USAGE));
                    }
                    directories.add(Path.of(argument));
                }
            }
        }
        if (directories.isEmpty()) {
            directories.add(Path.of(environment.getOrDefault("ARKEEPER_DATA", "/var/lib/zookeeper")));
            txnLog = txnLog.or(() ->
                    Optional.ofNullable(environment.get("ARKEEPER_TXN_LOG")).map(Path::of));
        }
        if (txnLog.isPresent() && !Files.isDirectory(txnLog.get())) {
            throw new IllegalArgumentException(txnLog.get() + " is not a directory; name that of the transaction log");
        }
        if (directories.size() > 1 && txnLog.isPresent()) {
            throw new IllegalArgumentException("--txn-log belongs to one directory, there are %d; check them one by one"
                    .formatted(directories.size()));
        }
    }

    private static String value(String option, List<String> left) {
        if (left.isEmpty()) {
            throw new IllegalArgumentException("%s needs a value, expected %s".formatted(option, USAGE));
        }
        return left.removeFirst();
    }

    private static boolean format(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "json" -> true;
            case "table" -> false;
            default -> throw new IllegalArgumentException("the format is '%s', expected table or json".formatted(name));
        };
    }

    private MemberExit check() throws IOException {
        List<DatabaseFiles> databases = new ArrayList<>();
        for (Path directory : directories) {
            databases.add(DatabaseLocator.named(directory, txnLog)
                    .filter(_ -> Files.isDirectory(directory))
                    .orElseThrow(() -> new IllegalArgumentException(
                            "there is no database in %s; name a member's volume, a dataDir, or a version-2"
                                    .formatted(directory))));
        }
        List<MemberExit> outcomes = new ArrayList<>();
        List<Map<String, Object>> all = new ArrayList<>();
        for (int i = 0; i < databases.size(); i++) {
            DatabaseState state = read(databases.get(i));
            outcomes.add(outcome(databases.get(i), state));
            DatabaseReport report = new DatabaseReport(state);
            if (json) {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put("directory", directories.get(i).toString());
                fields.putAll(report.fields());
                all.add(fields);
            } else {
                out.println(directories.get(i));
                report.lines().forEach(line -> out.println(line.isEmpty() ? "" : "  " + line));
            }
        }
        if (json) {
            out.println(JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).asString(all));
        }
        out.flush();
        for (int i = 0; i < databases.size(); i++) {
            if (outcomes.get(i) == MemberExit.BAD_CONFIGURATION) {
                err.println("error: no transaction log was found for %s, so only its snapshots were checked; %s"
                        .formatted(
                                directories.get(i),
                                txnLog.map(named -> "look for the log elsewhere than in " + named)
                                        .orElse(NAME_BOTH)));
            }
        }
        return outcomes.stream()
                .max(Comparator.comparingInt(MemberExit::number))
                .orElseThrow();
    }

    private MemberExit outcome(DatabaseFiles files, DatabaseState state) {
        if (!state.readErrors().isEmpty()) {
            return MemberExit.DISK_NOT_WRITABLE;
        }
        boolean isFolderKnown = txnLog.isPresent()
                || (Files.isDirectory(files.logs()) && !files.logs().equals(files.snapshots()));
        boolean needsNoLog = !state.endsInSnapshot() || state.content().syncedAt() >= state.restorable();
        boolean isCertain = state.knowsItsLog()
                ? isFolderKnown || state.isSound()
                : isFolderKnown && needsNoLog && DatabaseLocator.isOfMember(files);
        boolean logIsElsewhere = !state.isEmpty() && state.logs().isEmpty() && !isCertain;
        boolean onlyLacksItsLog = state.findings().stream()
                .filter(Finding::isDamage)
                .allMatch(finding -> state.history().obstacle().equals(Optional.of(finding)));
        if (logIsElsewhere && onlyLacksItsLog) {
            return MemberExit.BAD_CONFIGURATION;
        }
        return state.isSound() ? MemberExit.OK : MemberExit.DATABASE_UNREADABLE;
    }

    /** ZooKeeper 3.4 has no snapshot at first. In an ensemble it has epochs by then, which show that their folder was not lost. */
    private static DatabaseState read(DatabaseFiles files) throws IOException {
        DatabaseState found = files.read();
        boolean isForeign =
                !DatabaseLocator.isOfMember(files) && found.content().index().isEmpty();
        boolean hasItsFolder = found.epochs().accepted().isPresent() || Zxid.epoch(found.seen()) == 0;
        return isForeign && hasItsFolder ? FirstSnapshot.assumedIn(found) : found;
    }
}
