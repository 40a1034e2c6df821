package io.arkeeper.systemtest.soak;

import io.arkeeper.systemtest.soak.Observation.Event;
import java.util.Optional;
import org.apache.zookeeper.Watcher.Event.EventType;

/** A watch that a client sets. */
record Watch(Kind kind, String path) {

    enum Kind {
        DATA,
        /** On a znode that does not exist. */
        EXISTS,
        CHILDREN,
        PERSISTENT,
        RECURSIVE
    }

    boolean isPersistent() {
        return kind == Kind.PERSISTENT || kind == Kind.RECURSIVE;
    }

    /** The event that a change causes, if any. */
    Optional<Event> eventOf(Change change) {
        Event own = new Event(change.type(), change.path(), change.zxid());
        Optional<Event> ofZnode = Optional.of(own).filter(_ -> change.path().equals(path));
        Optional<Event> ofChild = Optional.of(new Event(EventType.NodeChildrenChanged, path, change.zxid()))
                .filter(_ -> change.parent().equals(path) && change.type() != EventType.NodeDataChanged);
        return switch (kind) {
            case DATA, EXISTS -> ofZnode;
            case CHILDREN -> ofChild;
            case PERSISTENT -> ofZnode.or(() -> ofChild);
            case RECURSIVE -> Optional.of(own).filter(_ -> (change.path() + "/").startsWith(path + "/"));
        };
    }

    @Override
    public String toString() {
        return kind + " watch on " + path;
    }
}
