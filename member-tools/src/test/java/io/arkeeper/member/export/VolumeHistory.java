package io.arkeeper.member.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.database.Epochs;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.server.store.CheckedTxnSnapLog;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.storage.OldFiles;
import io.arkeeper.testing.FileDamage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;

/** Writes the files of a random but sound history, and remembers the tree after each transaction. */
final class VolumeHistory {

    private final Random random;
    private final Layout layout;
    private final boolean isMember;
    private final NavigableMap<Long, Map<String, String>> trees = new TreeMap<>(Map.of(0L, Map.of()));
    private final List<String> steps = new ArrayList<>();
    private final ConcurrentHashMap<Long, Integer> sessions = new ConcurrentHashMap<>();
    private FileTxnSnapLog files;
    private DataTree tree;
    private long zxid;

    /** @param isMember whether a member writes the files; otherwise plain ZooKeeper's classes do */
    VolumeHistory(Random random, Layout layout, boolean isMember) throws IOException {
        this.random = random;
        this.layout = layout;
        this.isMember = isMember;
        Files.createDirectories(layout.files().snapshots());
        Files.createDirectories(layout.files().logs());
        start();
        elect();
        for (int left = 2 + random.nextInt(7); left > 0; left--) {
            commit(1 + random.nextInt(8), true);
            step();
        }
        commit(1 + random.nextInt(8), true);
        files.close();
    }

    long last() {
        return zxid;
    }

    /** The transaction that follows this zxid. */
    long after(long earlier) {
        return trees.higherKey(earlier);
    }

    /** The data of each znode after a transaction; empty if no such transaction was committed. */
    Optional<Map<String, String>> treeAt(long at) {
        return Optional.ofNullable(Zxid.counter(at) == 0 ? trees.floorEntry(at).getValue() : trees.get(at));
    }

    static Map<String, String> content(DataTree tree) {
        Map<String, String> content = new TreeMap<>();
        for (String child : tree.getNode("/").getChildren()) {
            if (!child.equals("zookeeper")) {
                content.put(child, text(tree.getNode("/" + child).getData()));
            }
        }
        return content;
    }

    static String text(byte[] data) {
        return data.length + " bytes, hash " + Arrays.hashCode(data);
    }

    private void step() throws IOException {
        int kind = random.nextInt(9);
        switch (kind) {
            case 0 -> {
                files.rollLog();
                files.save(tree, sessions, false);
            }
            case 1 -> elect();
            case 2 -> {
                restart();
                elect();
            }
            case 3 -> { // an epoch without a transaction, and the next leader's snapshot
                elect();
                tree.lastProcessedZxid = zxid;
                files.save(tree, sessions, false);
                elect();
            }
            case 4 -> { // a full copy, perhaps after an election that the member missed
                commit(1 + random.nextInt(3), false);
                if (random.nextBoolean()) {
                    elect();
                    tree.lastProcessedZxid = zxid;
                }
                files.save(tree, sessions, true);
            }
            case 5 -> truncate();
            case 6 -> { // a crash with a snapshot ahead of the log
                commit(1 + random.nextInt(3), false);
                files.save(tree, sessions, false);
                restart();
                elect();
            }
            case 7 -> tearWrite();
            default -> new OldFiles(layout.files()).purge(1 + random.nextInt(2));
        }
        steps.add(kind + " at " + Zxid.text(zxid));
    }

    private void truncate() throws IOException {
        files.rollLog();
        files.append(request(zxid + 1));
        files.commit();
        accept(Zxid.epoch(zxid) + 1);
        assertThat(files.truncateLog(zxid)).isTrue();
        load();
        files.save(tree, sessions, false);
        elect();
    }

    private void tearWrite() throws IOException {
        files.append(request(zxid + 1));
        files.commit();
        files.close();
        Path log = layout.files().listLogs().getLast().file();
        byte[] bytes = Files.readAllBytes(log);
        int end = FileDamage.usedBytes(bytes);
        Arrays.fill(bytes, end - 1 - random.nextInt(40), end, (byte) 0);
        Files.write(log, bytes);
        start();
        elect();
    }

    private void restart() throws IOException {
        files.close();
        start();
    }

    private void start() throws IOException {
        File logs = layout.logs().toFile();
        File data = layout.data().toFile();
        files = isMember ? new CheckedTxnSnapLog(logs, data) : new FileTxnSnapLog(logs, data);
        load();
    }

    private void load() throws IOException {
        tree = new DataTree();
        files.restore(tree, sessions, (_, _, _) -> {});
        assertThat(content(tree))
                .as("the tree at a restart after %s", steps)
                .isEqualTo(trees.lastEntry().getValue());
    }

    private void elect() throws IOException {
        zxid = (Zxid.epoch(zxid) + 1) << Integer.SIZE;
        accept(Zxid.epoch(zxid));
        Files.writeString(layout.files().snapshots().resolve(Epochs.CURRENT_FILE), Long.toString(Zxid.epoch(zxid)));
    }

    private void accept(long epoch) throws IOException {
        Files.writeString(layout.files().snapshots().resolve(Epochs.ACCEPTED_FILE), Long.toString(epoch));
        if (files instanceof CheckedTxnSnapLog member) {
            member.epochAccepted(epoch, false);
        }
    }

    private void commit(int transactions, boolean isLogged) throws IOException {
        for (int i = 0; i < transactions; i++) {
            Request request = request(++zxid);
            if (isLogged) {
                files.append(request);
            }
            tree.processTxn(request.getHdr(), request.getTxn());
            trees.put(zxid, content(tree));
        }
        files.commit();
    }

    /** Most transactions leave a znode of their own, so a tree shows each one that was skipped. */
    private Request request(long next) {
        byte[] data = new byte[random.nextInt(4) == 0 ? random.nextInt(9000) : random.nextInt(200)];
        random.nextBytes(data);
        List<String> children = List.copyOf(content(tree).keySet());
        int kind = children.isEmpty() ? 9 : random.nextInt(10);
        String path = "/" + (kind < 2 ? children.get(random.nextInt(children.size())) : Zxid.text(next));
        int type = kind == 0 ? OpCode.delete : kind == 1 ? OpCode.setData : OpCode.create;
        Record txn = switch (kind) {
            case 0 -> new DeleteTxn(path);
            case 1 -> new SetDataTxn(path, data, 1);
            default ->
                new CreateTxn(
                        path,
                        data,
                        Ids.OPEN_ACL_UNSAFE,
                        false,
                        tree.getNode("/").stat.getCversion() + 1);
        };
        return new Request(new TxnHeader(7, 1, next, 1_000_000 + trees.size(), type), txn, null);
    }

    @Override
    public String toString() {
        return (isMember ? "a member, " : "plain ZooKeeper, ") + steps;
    }
}
