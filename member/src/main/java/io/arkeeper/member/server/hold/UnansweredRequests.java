package io.arkeeper.member.server.hold;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.apache.zookeeper.ZooDefs.OpCode;

/**
 * The requests of one connection that a server has got and not answered, in their order. It knows which of them another
 * server must not get again. Not thread-safe.
 */
final class UnansweredRequests {

    private static final class Entry {
        private final Packet packet;
        private boolean isApplied;
        private boolean isRepeatable;

        Entry(Packet packet) {
            this.packet = packet;
            this.isRepeatable = type() != OpCode.auth && type() != OpCode.sasl;
        }

        int xid() {
            return packet.header().getXid();
        }

        int type() {
            return packet.header().getType();
        }
    }

    private final Deque<Entry> entries = new ArrayDeque<>();

    void add(Packet packet) {
        entries.add(new Entry(packet));
    }

    /** A login's answer overtakes earlier requests. If they were repeated, they would have its rights. */
    void answered(int xid) {
        for (Iterator<Entry> each = entries.iterator(); each.hasNext(); ) {
            Entry entry = each.next();
            if (entry.xid() == xid) {
                each.remove();
                return;
            }
            entry.isRepeatable = false;
        }
    }

    /** The tree has got a transaction of the session with this xid. A client may use an xid twice. */
    void applied(int xid) {
        for (Entry entry : entries) {
            if (entry.xid() == xid && !entry.isApplied && HoldableConnection.needsLeader(entry.type())) {
                entry.isApplied = true;
                return;
            }
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Whether only a leader knows the outcome of one. */
    boolean needLeader() {
        return entries.stream().anyMatch(entry -> HoldableConnection.needsLeader(entry.type()));
    }

    /** Whether none has had an effect, as far as this member knows now. */
    boolean areRepeatable() {
        return entries.stream().allMatch(entry -> entry.isRepeatable && !entry.isApplied);
    }

    List<Packet> removeAll() {
        List<Packet> packets = entries.stream().map(entry -> entry.packet).toList();
        entries.clear();
        return packets;
    }
}
