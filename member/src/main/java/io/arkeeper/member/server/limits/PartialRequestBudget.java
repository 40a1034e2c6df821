package io.arkeeper.member.server.limits;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The memory of requests that were announced and have not arrived completely.
 *
 * <p>ZooKeeper allocates it at the announcement, four bytes, and does not limit the sum: with the default limits, some
 * connections that then stay silent fill the heap. Here it is limited, in total and per address. Above a limit, the
 * connection that has waited longest is closed, of the address that holds most: a normal client sends its request at
 * once.
 */
public final class PartialRequestBudget {

    /** Is told of each connection that is closed for it. */
    public interface Tally {
        void ended(Excess excess);
    }

    /** The limit that was exceeded. */
    public enum Excess {
        /** That of one address. */
        ADDRESS,
        /** That of the member. */
        MEMBER
    }

    private final long most;
    private final long mostOfAnAddress;
    private final Map<InetAddress, Long> byAddress = new HashMap<>();
    private final Set<Share> waiting = new LinkedHashSet<>(); // in the order of their announcements
    private long bytes;

    /**
     * @param most bytes, of all together
     * @param mostOfAnAddress bytes, of the connections of one address
     */
    public PartialRequestBudget(long most, long mostOfAnAddress) {
        this.most = most;
        this.mostOfAnAddress = mostOfAnAddress;
    }

    /** Bytes that are held now. */
    public synchronized long bytes() {
        return bytes;
    }

    /** The share of a new connection, which holds nothing yet. */
    public Share of(InetAddress address, Runnable close, Tally tally) {
        return new Share(address, close, tally);
    }

    private void change(Share share, int wanted) {
        Map<Share, Excess> ended = new LinkedHashMap<>();
        synchronized (this) {
            if (share.ended) {
                return;
            }
            if (wanted == 0) {
                release(share);
            } else {
                hold(share, wanted);
                while (held(share.address) > mostOfAnAddress && waiting.size() > 1) {
                    ended.put(end(oldestOf(share.address)), Excess.ADDRESS);
                }
                while (bytes > most && waiting.size() > 1) {
                    ended.put(end(oldestOf(largest())), Excess.MEMBER);
                }
            }
        }
        ended.forEach((one, excess) -> {
            one.tally.ended(excess);
            one.close.run();
        });
    }

    /** A connection keeps its place in the order while more of its request arrives. */
    private void hold(Share share, int wanted) {
        add(share, wanted - share.held);
        waiting.add(share);
    }

    private void release(Share share) {
        add(share, -share.held);
        waiting.remove(share);
    }

    private void add(Share share, int more) {
        if (more == 0) {
            return; // an address that holds nothing is not remembered
        }
        share.held += more;
        bytes += more;
        byAddress.merge(share.address, (long) more, (all, one) -> all + one == 0 ? null : all + one);
    }

    private Share end(Share share) {
        share.ended = true;
        release(share);
        return share;
    }

    private long held(InetAddress address) {
        return byAddress.getOrDefault(address, 0L);
    }

    /** The address that holds most; where several do, the one of them whose announcement is the oldest. */
    private InetAddress largest() {
        InetAddress largest = waiting.iterator().next().address;
        for (Share share : waiting) {
            if (held(share.address) > held(largest)) {
                largest = share.address;
            }
        }
        return largest;
    }

    private Share oldestOf(InetAddress address) {
        for (Share share : waiting) {
            if (share.address.equals(address)) {
                return share;
            }
        }
        throw new IllegalStateException("no connection waits from " + address);
    }

    /** The memory of one connection. One thread at a time reports it; any thread may end it. */
    public final class Share {

        private final InetAddress address;
        private final Runnable close;
        private final Tally tally;
        private int held; // guarded by the budget
        private boolean ended; // guarded by the budget
        private int told;

        private Share(InetAddress address, Runnable close, Tally tally) {
            this.address = address;
            this.close = close;
            this.tally = tally;
        }

        /**
         * Closes this connection or another one if that is too much.
         *
         * @param now bytes for the request that is arriving; 0 if there is none
         */
        public void holds(int now) {
            if (now != told) {
                told = now;
                change(this, now);
            }
        }

        /** The connection has ended. */
        public void end() {
            synchronized (PartialRequestBudget.this) {
                PartialRequestBudget.this.end(this);
            }
        }
    }
}
