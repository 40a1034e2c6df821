package io.arkeeper.member.server.requests;

import io.arkeeper.member.activity.Callers;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.CreateTxn;

/**
 * Lets the superuser advance the sequence counter of a znode in one step, for {@code restore --path}. ZooKeeper has no
 * request for that, and counts only creations.
 *
 * <p>If a {@code multi} of the superuser creates the child {@code arkeeper-sequence-NUMBER}, the parent's counter goes
 * past that number. The transaction is an ordinary one: each creation carries the parent's new counter, so members of
 * any version apply it.
 */
public final class CounterAdvance {

    /** The name of such a child, without its ten digits. */
    public static final String CHILD = "arkeeper-sequence-";

    private static final Pattern PATH = Pattern.compile("(?s)(.*)/" + CHILD + "([0-9]{10})");

    private CounterAdvance() {}

    /** Call it after ZooKeeper has prepared a change, or one operation of a {@code multi}, without an error. */
    static void after(ZooKeeperServer server, Request request) {
        if (request.type != OpCode.multi
                || !(request.getTxn() instanceof CreateTxn create)
                || create.getParentCVersion() == CounterEnd.OVERFLOWED
                || !Callers.isSuperuser(request.authInfo)) {
            return;
        }
        Matcher path = PATH.matcher(create.getPath());
        if (!path.matches()) {
            return;
        }
        long counter = Long.parseLong(path.group(2)) + 1;
        if (counter > create.getParentCVersion() && counter <= Integer.MAX_VALUE) {
            create.setParentCVersion((int) counter);
            // This creation has just made the records of both znodes, so a multi that fails later takes them back.
            ServerAccess.setPendingCounter(server, path.group(1), (int) counter);
        }
    }
}
