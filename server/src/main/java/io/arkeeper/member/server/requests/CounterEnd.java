package io.arkeeper.member.server.requests;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.BadArgumentsException;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;

/**
 * Gives the last number of a sequence counter to only one child at a time. ZooKeeper gives it to each further child, and
 * negative numbers while one is in flight, so the order of a lock's contenders is lost.
 *
 * <p>The refusal is {@code BadArguments}, like that of growth. It lists a parent's children once in a term, and only if that
 * parent's counter is at its end. Only the thread that prepares requests calls it.
 */
final class CounterEnd {

    /** The counter in the transaction of a creation at the end. The tree ignores it, and keeps the last number. */
    static final int OVERFLOWED = Integer.MIN_VALUE;

    private static final String LAST = Integer.toString(Integer.MAX_VALUE);

    /** A hyphen after a letter or a digit belongs to the prefix. */
    private static final Pattern NUMBER = Pattern.compile("(?<minus>(?<!\\p{Alnum})-)?(?<!\\d)(?<digits>\\d{10})$");

    private final ZooKeeperServer server;

    /** By parent: each child that {@link #hasLastOrLater}, and some that are deleted. */
    private final Map<String, Set<String>> lastChildren = new HashMap<>();

    CounterEnd(ZooKeeperServer server) {
        this.server = server;
    }

    /** Call it after ZooKeeper has prepared a change, or one operation of a {@code multi}, without an error. */
    void check(Request request, Record operation) throws BadArgumentsException {
        switch (request.getTxn()) {
            case CreateTxn it -> check(operation, it.getPath(), it.getParentCVersion());
            case CreateTTLTxn it -> check(operation, it.getPath(), it.getParentCVersion());
            case CreateContainerTxn it -> check(operation, it.getPath(), it.getParentCVersion());
            case null, default -> {}
        }
    }

    private void check(Record creation, String child, int counter) throws BadArgumentsException {
        if (counter != OVERFLOWED && lastChildren.isEmpty()) {
            return;
        }
        String parent = child.substring(0, child.lastIndexOf('/'));
        if (counter == OVERFLOWED) {
            ServerAccess.setPendingCounter(server, parent, Integer.MAX_VALUE);
        }
        if (counter == OVERFLOWED && isSequential(creation, child)) {
            Set<String> children = lastChildren.computeIfAbsent(parent, this::listLastChildren);
            if (hasOther(children, child)) {
                throw new BadArgumentsException(child);
            }
            children.add(child);
        } else if (lastChildren.containsKey(parent) && hasLastOrLater(child)) {
            lastChildren.remove(parent);
        }
    }

    private static boolean isSequential(Record creation, String child) {
        String asked =
                creation instanceof CreateTTLRequest timed ? timed.getPath() : ((CreateRequest) creation).getPath();
        return !asked.equals(child);
    }

    private Set<String> listLastChildren(String parent) {
        return ServerAccess.knownChildren(server, parent)
                .filter(CounterEnd::hasLastOrLater)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** It forgets a child only when its deletion is applied, because a {@code multi} that fails takes a deletion back. */
    private boolean hasOther(Set<String> children, String child) {
        for (Iterator<String> each = children.iterator(); each.hasNext(); ) {
            String other = each.next();
            if (!ServerAccess.isKnown(server, other)) {
                each.remove();
            } else if (!other.equals(child) && ServerAccess.hasPendingStat(server, other, _ -> true)) {
                return true;
            }
        }
        return false;
    }

    /** Negative numbers are later ones; plain ZooKeeper and earlier versions issue them. */
    private static boolean hasLastOrLater(String path) {
        Matcher number = NUMBER.matcher(path)
                .region(Math.max(0, path.length() - LAST.length() - 1), path.length())
                .useTransparentBounds(true);
        return path.endsWith(LAST)
                || (number.find()
                        && (number.group("minus") != null
                                || number.group("digits").compareTo(LAST) > 0));
    }
}
