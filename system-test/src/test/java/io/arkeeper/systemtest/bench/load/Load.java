package io.arkeeper.systemtest.bench.load;

import java.io.IOException;
import java.util.List;

/** What the sessions of one kind of application do. Each of them awaits the answer to a request before it sends the next. */
public interface Load {

    /** The loads of {@code make bench NAME=load}. A load has state, so each ensemble needs its own. */
    static List<Load> all() {
        return List.of(
                new ReadsAndWrites(3, 70),
                new ReadsAndWrites(60, 70),
                new ReadsAndWrites(600, 70),
                new ReadsAndWrites(600, 0),
                new Locks(200),
                new Inserts(60),
                Registry.withGetChildren(300),
                Registry.withGetChildren2(300),
                new Churn(30),
                Syncs.alone(),
                Syncs.of(600));
    }

    /** With the number of its sessions. */
    String name();

    /** Sends the requests that create its sessions and znodes below this path, which exists. */
    void prepare(Generator generator, String root) throws IOException;

    /** Sends the first requests. Their answers send the next ones until the turn is over. */
    void begin(Turn turn) throws IOException;

    /** Whether all events have arrived that the changes of a turn must cause. */
    default boolean hasAllEvents() {
        return true;
    }
}
