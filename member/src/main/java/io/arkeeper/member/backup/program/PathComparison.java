package io.arkeeper.member.backup.program;

import io.arkeeper.member.database.ReplayedTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/** Finds the changes that make a subtree of a running ensemble equal to a backup. Ephemeral nodes and their parents stay. */
final class PathComparison {

    private static final Pattern SEQUENTIAL = Pattern.compile(".*(\\d{10})");

    private final ReplayedTree backup;
    private final ZooKeeper live;
    private final List<PathChange> changes = new ArrayList<>();

    private PathComparison(ReplayedTree backup, ZooKeeper live) {
        this.backup = backup;
        this.live = live;
    }

    /** @param path exists in the backup */
    static List<PathChange> changes(ReplayedTree backup, ZooKeeper live, String path)
            throws KeeperException, InterruptedException {
        PathComparison comparison = new PathComparison(backup, live);
        live.sync(path, (_, _, _) -> {}, null); // later requests of this session wait for it
        comparison.compareParents(path);
        comparison.compare(path);
        return comparison.changes.stream()
                .sorted(Comparator.comparing(PathChange::kind))
                .toList();
    }

    private void compareParents(String path) throws KeeperException, InterruptedException {
        String parent = "/";
        for (String name : path.substring(1).split("/")) {
            Stat stat = live.exists(parent, false);
            if (stat == null) {
                changes.add(new PathChange(PathChange.Kind.CREATE, parent, 0));
            }
            compareSequence(parent, Set.of(name), stat == null ? 1 : sequence(stat));
            parent = child(parent, name);
        }
    }

    /** Whether the znode exists after the changes. */
    private boolean compare(String path) throws KeeperException, InterruptedException {
        Optional<ReplayedTree.Znode> wanted = backup.znode(path);
        Stat stat = new Stat();
        byte[] data;
        List<ACL> acl;
        Set<String> present;
        try {
            data = live.getData(path, false, stat);
            acl = live.getACL(path, null);
            present = new TreeSet<>(stat.getNumChildren() == 0 ? List.of() : live.getChildren(path, false));
        } catch (KeeperException.NoNodeException e) {
            wanted.ifPresent(_ -> create(path));
            return wanted.isPresent();
        }
        if (stat.getEphemeralOwner() != 0 || path.equals("/zookeeper")) {
            return true;
        }
        boolean stays = wanted.isPresent();
        for (String name : present) {
            stays |= compare(child(path, name));
        }
        if (wanted.isPresent()) {
            addUnless(Arrays.equals(data, wanted.get().data()), PathChange.Kind.DATA, path, stat.getVersion());
            addUnless(acl.equals(wanted.get().acl()), PathChange.Kind.ACL, path, stat.getAversion());
            createChildren(path, present, sequence(stat));
        }
        addUnless(stays, PathChange.Kind.DELETE, path, stat.getVersion());
        return stays;
    }

    private void addUnless(boolean needless, PathChange.Kind kind, String path, int number) {
        if (!needless) {
            changes.add(new PathChange(kind, path, number));
        }
    }

    private void create(String path) {
        changes.add(new PathChange(PathChange.Kind.CREATE, path, 0));
        createChildren(path, Set.of(), 0);
    }

    private void createChildren(String path, Set<String> present, int sequence) {
        Set<String> wanted = backup.znode(path).orElseThrow().children();
        List<String> missing =
                wanted.stream().filter(name -> !present.contains(name)).sorted().toList();
        missing.forEach(name -> create(child(path, name)));
        compareSequence(path, wanted, sequence + missing.size());
    }

    /** A parent that is created again counts from 0. Its new children would sort before the restored ones, then collide. */
    private void compareSequence(String path, Set<String> children, int sequence) {
        int issued = backup.znode(path).orElseThrow().sequence();
        long highest = children.stream()
                .map(SEQUENTIAL::matcher)
                .filter(Matcher::matches)
                .mapToLong(name -> Long.parseLong(name.group(1)))
                .filter(number -> number < issued)
                .max()
                .orElse(-1);
        addUnless(highest < sequence, PathChange.Kind.SEQUENCE, path, (int) highest + 1 - sequence);
    }

    /** The counter counts creations; the cversion that clients see counts deletions too. */
    private static int sequence(Stat stat) {
        return (stat.getCversion() + stat.getNumChildren()) >>> 1;
    }

    static String child(String parent, String name) {
        return parent.equals("/") ? parent + name : parent + "/" + name;
    }
}
