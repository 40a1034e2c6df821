package io.arkeeper.systemtest.bench;

import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.local.LocalEnsemble;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.StateHome;
import io.arkeeper.cli.operation.data.Znodes;
import io.arkeeper.core.data.ChildrenPage.Order;
import io.arkeeper.core.data.DataRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** How long the console waits for searches and sizes of a large tree, and what clients notice of them. */
final class DataBench {

    private static final String NAME = "bench";
    private static final String WIDE = "/wide";
    private static final int BYTES = 100;
    private static final int PER_REQUEST = 500;
    private static final Duration IDLE = Duration.ofSeconds(4);
    private static final Duration PAUSE = Duration.ofMillis(2); // between a client's requests

    private enum Activity {
        NOTHING,
        SEARCH,
        SIZES
    }

    /** The latencies are the clients' p99, in milliseconds. */
    private record Turn(double seconds, double reads, double writes) {}

    private final Znodes znodes;
    private final List<ZooKeeper> clients = new ArrayList<>();
    private final int count;

    private DataBench(Znodes znodes, int count) {
        this.znodes = znodes;
        this.count = count;
    }

    static String report(Path command, Path member, Path work, int turns, int count) throws Exception {

        StateHome home = new StateHome(work.resolve("state/arkeeper"));
        DataBench bench = new DataBench(
                new Znodes(new LocalEnsemble(new ReleaseName(NAME), home, new MemberDistribution(member), "arkeeper")),
                count);
        try {
            arkeeper(command, work, "up", NAME, "--detach", "--set", "heap=1G");
            List<PodStatus> pods = home.instance(NAME).orElseThrow().pods();
            for (PodStatus pod : pods) {
                bench.clients.add(Members.connect(pod.address() + ":" + Members.CLIENTS, new ZKClientConfig()));
            }
            bench.fill();
            return bench.measure(turns);
        } finally {
            for (ZooKeeper client : bench.clients) {
                client.close();
            }
            arkeeper(command, work, "down", NAME, "--delete-data", "--yes");
        }
    }

    private static void arkeeper(Path command, Path work, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command.toString()).inheritIO();
        builder.command().addAll(List.of(arguments));
        builder.environment().put("XDG_STATE_HOME", work.resolve("state").toString());
        if (builder.start().waitFor() != 0) {
            throw new IOException(builder.command() + " failed");
        }
    }

    private void fill() throws KeeperException, InterruptedException {
        ZooKeeper client = clients.getFirst();
        int wide = count / 10;
        io.arkeeper.systemtest.bench.Znodes.create(client, count - wide, BYTES);
        client.create(WIDE, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int made = 0; made < wide; made += PER_REQUEST) {
            client.multi(IntStream.range(made, Math.min(wide, made + PER_REQUEST))
                    .mapToObj(number -> Op.create(
                            WIDE + "/n" + number, new byte[BYTES], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .toList());
        }
    }

    private String measure(int turns) throws Exception {

        Turn first = during(Activity.SEARCH);
        for (int warmUp = 0; warmUp < 3; warmUp++) {
            during(Activity.NOTHING);
        }
        Map<Activity, List<Turn>> found = Turns.take(turns, List.of(Activity.values()), each -> each, this::during);
        List<Turn> idle = found.get(Activity.NOTHING);
        return text(
                        """
                Members hold %,d znodes of %d bytes; one parent has %,d children. Ratios are paired, from %d samples. Without \
                a walk, the clients' p99 is %.1f ms for reads and %.1f ms for writes.

                | | Median | Worst |
                |---|---|---|
                """,
                        count,
                        BYTES,
                        count / 10,
                        turns,
                        Figures.of(idle, Turn::reads).median(),
                        Figures.of(idle, Turn::writes).median())
                + text("| the first search after the members' start | | %.1f s |%n", first.seconds())
                + rows("search", found.get(Activity.SEARCH), idle)
                + rows("sizes", found.get(Activity.SIZES), idle)
                + pages(turns);
    }

    private String pages(int turns) throws Exception {
        List<Order> orders = List.of(Order.NAME, Order.BYTES);
        Map<Order, List<Double>> millis = Turns.take(turns, orders, each -> each, order -> {
            long start = System.nanoTime();
            znodes.children(new DataRequest.Children(WIDE, "", "", Optional.of(order), order != Order.NAME));
            return (System.nanoTime() - start) / 1e6;
        });
        return row(
                        "a page of that parent's children, by name",
                        Figures.of(millis.get(Order.NAME), each -> each),
                        "%.0f ms")
                + row("the same by size", Figures.of(millis.get(Order.BYTES), each -> each), "%.0f ms");
    }

    private static String rows(String what, List<Turn> turns, List<Turn> idle) {
        return row(what, Figures.of(turns, Turn::seconds), "%.1f s")
                + row("p99 of reads meanwhile", Figures.paired(turns, idle, Turn::reads), "%.2f times")
                + row("p99 of writes meanwhile", Figures.paired(turns, idle, Turn::writes), "%.2f times");
    }

    private static String row(String what, Figures figures, String format) {
        return "| %s | %s | %s |%n".formatted(what, text(format, figures.median()), text(format, figures.worst()));
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not on the class path
    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }

    private Turn during(Activity activity) throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        List<Long> progress = new ArrayList<>();
        List<Future<List<double[]>>> loads = new ArrayList<>();
        double seconds;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            clients.forEach(client -> loads.add(threads.submit(load(client, isOver))));
            long start = System.nanoTime();
            try {
                perform(activity, progress::add);
            } finally {
                isOver.set(true);
            }
            seconds = (System.nanoTime() - start) / 1e9;
        }
        if (activity != Activity.NOTHING && progress.getLast() < count) {
            throw new IllegalStateException("%s saw only %d znodes".formatted(activity, progress.getLast()));
        }
        List<double[]> millis = new ArrayList<>();
        for (Future<List<double[]>> load : loads) {
            millis.addAll(load.get());
        }
        return new Turn(seconds, p99(millis, 0), p99(millis, 1));
    }

    private void perform(Activity activity, Consumer<Long> progress) throws InterruptedException {
        switch (activity) {
            case NOTHING -> Thread.sleep(IDLE);
            case SEARCH -> znodes.search("/", "no such text", true, progress);
            case SIZES -> znodes.sizes("/", progress);
        }
    }

    /** The milliseconds of each read, and of the write after it. */
    private static Callable<List<double[]>> load(ZooKeeper client, AtomicBoolean isOver) {
        return () -> {
            List<double[]> millis = new ArrayList<>();
            while (!isOver.get()) {
                long start = System.nanoTime();
                byte[] data = client.getData(WIDE + "/n0", false, null);
                long read = System.nanoTime() - start;
                Thread.sleep(PAUSE);
                start = System.nanoTime();
                client.setData(WIDE + "/n0", data, -1);
                millis.add(new double[] {read / 1e6, (System.nanoTime() - start) / 1e6});
                Thread.sleep(PAUSE);
            }
            return millis;
        };
    }

    private static double p99(List<double[]> millis, int column) {
        return Figures.of(millis, pair -> pair[column]).sorted().get(millis.size() * 99 / 100);
    }
}
