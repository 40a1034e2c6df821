package io.arkeeper.core.history;

import io.arkeeper.core.json.Labelled;

/** What a transaction did to a znode. */
public enum Operation implements Labelled {
    CREATE("create"),
    SET_DATA("setData"),
    SET_ACL("setACL"),
    DELETE("delete");

    private final String text;

    Operation(String text) {
        this.text = text;
    }

    @Override
    public String label() {
        return text;
    }

    /** As ZooKeeper's API names it. */
    @Override
    public String toString() {
        return text;
    }
}
