package io.arkeeper.systemtest.soak;

import java.util.OptionalLong;
import org.apache.zookeeper.Watcher.Event.EventType;

/** What the library tells a session with one watch. It tells answers and events in the order in which they arrived. */
sealed interface Observation {

    /**
     * The answer to the request that sets the watch.
     *
     * @param zxid of the last change that the answer shows; empty for a missing znode and for persistent watches
     */
    record Watching(Watch watch, OptionalLong zxid) implements Observation {
        @Override
        public String toString() {
            return watch + (zxid.isPresent() ? " at 0x%x".formatted(zxid.getAsLong()) : "");
        }
    }

    /** @param zxid -1 if the server found the change while it restored the watch for a new connection */
    record Event(EventType type, String path, long zxid) implements Observation {

        boolean isRestored() {
            return zxid < 0;
        }

        @Override
        public String toString() {
            return "%s %s %s".formatted(type, path, isRestored() ? "without a zxid" : "at 0x%x".formatted(zxid));
        }
    }

    /** @param zxid of the last change of any watched znode that the client's server has applied */
    record Read(long zxid) implements Observation {
        @Override
        public String toString() {
            return "read 0x%x".formatted(zxid);
        }
    }

    record Disconnected() implements Observation {
        @Override
        public String toString() {
            return "Disconnected";
        }
    }
}
