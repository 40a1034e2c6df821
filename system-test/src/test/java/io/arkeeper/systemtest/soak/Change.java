package io.arkeeper.systemtest.soak;

import org.apache.zookeeper.Watcher.Event.EventType;

/** A committed transaction that created, changed or deleted a watched znode. */
record Change(long zxid, EventType type, String path) {

    String parent() {
        return path.substring(0, path.lastIndexOf('/'));
    }

    @Override
    public String toString() {
        return "%s %s at 0x%x".formatted(type, path, zxid);
    }
}
