package io.arkeeper.systemtest.data;

import static io.arkeeper.systemtest.data.RandomTree.ITEMS;
import static io.arkeeper.systemtest.data.RandomTree.QUEUE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.data.RandomTree.Znode;
import io.arkeeper.systemtest.harness.LocalShell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.zip.GZIPInputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Export and import, and delete and restore, give the tree of a model, with the commands as processes, a client that
 * writes meanwhile, and signals. {@code -Dseed=N} is the first seed, and {@code -Dseeds=N} their number. {@code
 * -Dservers=N} sets the voters, and {@code -Dmember=FOLDER} takes the distribution of another version.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RoundTripST {
    private static final String BUSY = "/busy";
    private static final int IN_FLIGHT = 1000; // a program takes a moment to notice that its command was killed

    private Path root;
    private LocalShell shell;
    private ZooKeeper client;

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("seed", 1), seed -> seed + 1).limit(Long.getLong("seeds", 4));
    }

    private static ConditionFactory eventually() {
        return await().atMost(LocalShell.TIMEOUT).pollInterval(Duration.ofMillis(5));
    }

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        root = directory;
        shell = Optional.ofNullable(System.getProperty("member"))
                .map(member -> new LocalShell(root, Path.of(member)))
                .orElseGet(() -> new LocalShell(root));
        shell.up("--set servers=" + Integer.getInteger("servers", 3));
        eventually()
                .pollInterval(Duration.ofMillis(200))
                .until(() -> shell.leader()
                        .flatMap(MemberReport::backup)
                        .flatMap(BackupReport::snapshotAt)
                        .isPresent());
        client = shell.connect();
        client.addAuthInfo("digest", RandomTree.OWNER.getBytes(UTF_8));
    }

    @AfterEach
    void noMemberHasAnotherDigest() {
        assertThat(shell.members())
                .isNotEmpty()
                .allMatch(member -> member.differsSince().isEmpty());
    }

    @AfterAll
    void stop() throws Exception {
        if (client != null) {
            client.close();
        }
        shell.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void exportAndImport(long seed) throws Exception {
        RandomTree model = new RandomTree(new Random(seed));
        String source = "/source" + seed;
        String target = "/target" + seed;
        model.create(client, source);
        model.createOthers(client, target);
        Map<String, Znode> before = read(target);

        // The busy znode's data are its version, so the two show whether they are of one moment.
        client.create(source + BUSY, "0".getBytes(UTF_8), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        whileWriting(source + BUSY, () -> shell.run("arkeeper export %s --file %d.gz".formatted(source, seed)));
        String importing = "import %d.gz --to %s --yes".formatted(seed, target);
        interrupt(importing, target, seed % 2 == 0);
        requireNoLooserAcl(target, model.znodes(), before);
        shell.run("arkeeper " + importing);

        Stat busy = new Stat();
        assertThat(client.getData(target + BUSY, false, busy)).asString(UTF_8).isEqualTo("" + busy.getVersion());
        client.delete(target + BUSY, -1);
        requireModel(target, model.znodes(), before);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void deleteAndRestore(long seed) throws Exception {
        Random random = new Random(seed);
        RandomTree model = new RandomTree(random);
        String top = "/restored" + seed;
        model.create(client, top);
        String restoring = "restore --path %s --at %s"
                .formatted(top, Zxid.text(client.exists(top, false).getCzxid()));
        for (String path : model.znodes().tailMap("", false).keySet()) {
            if (path.equals(QUEUE) || (!path.startsWith(QUEUE) && client.exists(top + path, false) != null)) {
                switch (path.equals(QUEUE) ? 0 : random.nextInt(5)) {
                    case 0 ->
                        client.multi(ZKUtil.listSubTreeBFS(client, top + path).reversed().stream()
                                .map(each -> Op.delete(each, -1))
                                .toList());
                    case 1, 2 -> {
                        client.setData(top + path, "old".getBytes(UTF_8), -1);
                        client.setACL(top + path, model.acl(), -1);
                    }
                    default -> {}
                }
            }
        }
        client.setData(top, "old".getBytes(UTF_8), -1);
        awaitSweep(top, model);
        Map<String, Znode> before = read(top);

        interrupt(restoring + " --yes", top, seed % 2 != 0);
        requireNoLooserAcl(top, model.znodes(), before);
        client.setData(top, "old".getBytes(UTF_8), -1);
        client.create(top + "/later", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        CreateMode mode = random.nextBoolean() ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT;
        String output = answerAfter(
                restoring,
                () -> client.multi(List.of(
                        Op.delete(top + "/later", -1),
                        Op.create(top + "/later", null, OPEN_ACL_UNSAFE, mode),
                        Op.setData(top, "new".getBytes(UTF_8), -1))));
        assertThat(output)
                .contains("cannot delete %s/later:".formatted(top), "cannot set the data of %s:".formatted(top));
        assertThat(client.getData(top, false, null)).asString(UTF_8).isEqualTo("new");
        client.delete(top + "/later", -1);
        assertThat(shell.run("arkeeper %s --yes".formatted(restoring))).contains("digests match");

        requireModel(top, model.znodes(), before);
    }

    /** ZooKeeper deletes emptied containers once a minute. One that goes during the restore would lose its version. */
    private void awaitSweep(String top, RandomTree model) {
        for (String path : model.znodes().descendingKeySet()) {
            if (model.znodes().get(path).kind().isContainer()) {
                eventually().until(() -> {
                    Stat stat = client.exists(top + path, false);
                    return stat == null || stat.getNumChildren() > 0 || stat.getCversion() == 0;
                });
            }
        }
    }

    private void whileWriting(String path, Callable<?> command) throws Exception {
        AtomicBoolean isDone = new AtomicBoolean();
        FutureTask<Void> writer = new FutureTask<>(() -> {
            for (int version = 1; !isDone.get(); version++) {
                client.setData(path, ("" + version).getBytes(UTF_8), -1);
            }
            return null;
        });
        Thread.ofPlatform().start(writer);
        try {
            command.call();
        } finally {
            isDone.set(true);
            writer.get();
        }
    }

    private int items(String top) throws Exception {
        client.sync(top);
        Stat queue = client.exists(top + QUEUE, false);
        return queue == null ? 0 : queue.getNumChildren();
    }

    private String output() throws IOException {
        return new String(Files.readAllBytes(root.resolve("output")), UTF_8);
    }

    private Process begin(String command) throws IOException {
        Files.writeString(root.resolve("output"), "");
        return shell.begin("arkeeper_with_input %s >output 2>&1; exit".formatted(command));
    }

    /** Sends a signal to the command alone, when it has begun to write the queue. */
    private void interrupt(String command, String top, boolean kills) throws Exception {
        Process script = begin(command);
        eventually().until(() -> !script.isAlive() || items(top) > 0);
        ProcessHandle process = script.children().findFirst().orElseThrow(() -> new AssertionError(command));
        List<ProcessHandle> programs = process.children().toList();
        assertThat(kills ? process.destroyForcibly() : process.destroy()).isTrue();
        assertThat(script.waitFor()).as(output()).isNotZero();
        int written = items(top);
        eventually().until(() -> programs.stream().noneMatch(ProcessHandle::isAlive));

        System.out.printf("%s: %d of %d items at the exit, %d later%n", command, written, ITEMS, items(top));
        assertThat(items(top) - written)
                .as("written after the command's end")
                .isLessThanOrEqualTo(kills ? IN_FLIGHT : 0);
        if (!kills && written < ITEMS) {
            assertThat(output()).contains("was interrupted", "Only a part of the changes");
        }
    }

    /** Returns the output of a command that must fail, because a client writes while it asks. */
    private String answerAfter(String command, Callable<?> write) throws Exception {
        Process script = begin(command);
        eventually().until(() -> !script.isAlive() || output().contains("[y/N]"));
        write.call();
        script.getOutputStream().write("y\n".getBytes(UTF_8));
        script.getOutputStream().close();
        assertThat(script.waitFor()).as(output()).isEqualTo(ExitCode.BACKUP_FAILED);
        return output();
    }

    /** As a client sees them, and that is as persistent znodes. */
    private Map<String, Znode> read(String top) throws Exception {
        client.sync(top);
        Map<String, Znode> znodes = new TreeMap<>();
        for (List<String> open = new ArrayList<>(List.of(top)); !open.isEmpty(); ) {
            String path = open.removeLast();
            Stat stat = new Stat();
            String data = RandomTree.text(client.getData(path, false, stat));
            int counter = (stat.getCversion() + stat.getNumChildren()) / 2;
            znodes.put(
                    path.substring(top.length()),
                    new Znode(CreateMode.PERSISTENT, -1, data, client.getACL(path, null), stat.getVersion(), counter));
            if (stat.getNumChildren() > 0) {
                client.getChildren(path, false).forEach(name -> open.add(path + "/" + name));
            }
        }
        return znodes;
    }

    private static int permissions(List<ACL> acl, Id id) {
        return acl.stream()
                .filter(entry -> entry.getId().equals(id) || entry.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE))
                .mapToInt(ACL::getPerms)
                .reduce(0, (one, other) -> one | other);
    }

    private void requireNoLooserAcl(String top, Map<String, Znode> model, Map<String, Znode> before) throws Exception {
        read(top).forEach((path, now) -> {
            Znode wanted = model.get(path);
            if (wanted != null
                    && !(before.containsKey(path) && before.get(path).data().equals(wanted.data()))) {
                List<ACL> own = (now.data().equals(wanted.data()) ? wanted : before.get(path)).acl();
                assertThat(now.acl())
                        .as("%s, whose data belong under %s", path, own)
                        .allMatch(entry -> (entry.getPerms() & ~permissions(own, entry.getId())) == 0);
            }
        });
    }

    /** A znode that existed before keeps a version and a counter that are higher. Only an export shows kinds. */
    private void requireModel(String top, Map<String, Znode> model, Map<String, Znode> before) throws Exception {
        Map<String, Tree> exported = exported(top);
        Map<String, Znode> found = read(top);
        assertThat(found.keySet()).isEqualTo(model.keySet()).isEqualTo(exported.keySet());
        found.forEach((path, now) -> {
            Znode wanted = model.get(path);
            Znode old = before.get(path);
            Tree line = exported.get(path);
            CreateMode kind = switch (line.requiredText("kind")) {
                case "ttl" -> CreateMode.PERSISTENT_WITH_TTL;
                case "container" -> CreateMode.CONTAINER;
                default -> CreateMode.PERSISTENT;
            };
            int version = old == null ? now.version() : Math.min(now.version(), wanted.version());
            int counter = old == null ? now.counter() : Math.min(now.counter(), wanted.counter());
            assertThat(new Znode(kind, line.number("ttlMs").orElse(-1L), now.data(), now.acl(), version, counter))
                    .as(top + path)
                    .isEqualTo(wanted);
            if (old != null) {
                assertThat(now.version())
                        .as("the version of " + top + path)
                        .isGreaterThanOrEqualTo(old.version() + (old.data().equals(now.data()) ? 0 : 1));
                assertThat(now.counter()).as("the counter of " + top + path).isGreaterThanOrEqualTo(old.counter());
            }
        });
    }

    private Map<String, Tree> exported(String top) throws IOException {
        shell.run("rm -f result.gz; arkeeper export %s --file result.gz".formatted(top));
        Map<String, Tree> znodes = new TreeMap<>();
        try (InputStream file = new GZIPInputStream(Files.newInputStream(root.resolve("result.gz")))) {
            for (String text : new String(file.readAllBytes(), UTF_8).lines().toList()) {
                Tree line = Tree.strict(JSON.std.mapFrom(text));
                if (line.has("kind")) {
                    znodes.put(line.requiredText("path").substring(top.length()), line);
                }
            }
        }
        return znodes;
    }
}
