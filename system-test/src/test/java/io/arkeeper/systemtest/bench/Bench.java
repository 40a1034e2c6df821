package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.adopt.AdoptBench;
import io.arkeeper.testing.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the benchmark that {@code scripts/bench} names. That script describes each one's arguments. */
public record Bench(List<String> given) {

    /**
     * Arguments: the {@code arkeeper} command, an empty directory, the benchmark's name, and its
     * own arguments. The directory gets the file {@code report}.
     */
    public static void main(String[] arguments) throws Exception {
        Path member = Checkout.member();
        Path work = Path.of(arguments[1]);
        Bench bench = new Bench(List.of(arguments).subList(3, arguments.length));
        String report = switch (arguments[2]) {
            case "handover" -> HandoverBench.report(member, work, bench.number(0, 5));
            case "load" ->
                LoadBench.report(
                        member,
                        work,
                        bench.number(0, 7),
                        bench.given().stream().skip(1).toList());
            case "busy" -> BusyBench.report(member, work, bench.number(0, 15));
            case "flood" -> FloodBench.report(member, work, bench.number(0, 7));
            case "watches" -> WatchesBench.report(member, work, bench.number(0, 51));
            case "join" -> JoinBench.report(member, work, bench.or("100000", "1000000"));
            case "storage" -> StorageBench.report(member, work, bench.number(0, 7), bench.number(1, 1_000_000));
            case "healing" -> HealingBench.report(member, work, bench.number(0, 100));
            case "checks" -> new HealingCost(member, work).measure(bench.number(0, 3));
            case "adopt" -> AdoptBench.report(member, work, bench.or("1000", "100000", "1000000"));
            case "backup" -> BackupBench.report(member, work, bench.number(0, 3), bench.number(1, 1_000_000));
            case "data" ->
                DataBench.report(Path.of(arguments[0]), member, work, bench.number(0, 5), bench.number(1, 1_000_000));
            case "history" -> HistoryBench.report(member, work, bench.number(0, 3), bench.number(1, 1_000_000));
            case "export" -> ExportBench.report(member, work, bench.number(0, 5), bench.number(1, 1_000_000));
            case "malformed" -> HostileBench.report(member, work, bench.number(0, 5));
            default -> throw new IllegalArgumentException("there is no benchmark " + arguments[2]);
        };
        Files.writeString(work.resolve("report"), report);
    }

    private int number(int index, int otherwise) {
        return index < given.size() ? Integer.parseInt(given.get(index)) : otherwise;
    }

    private List<String> or(String... otherwise) {
        return given.isEmpty() ? List.of(otherwise) : given;
    }
}
