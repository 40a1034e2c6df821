package io.arkeeper.core.json;

import java.util.Locale;

/** An enum whose constants are written in JSON by a label, and not by their names. */
public interface Labelled {

    String name();

    /** A label never changes, because programs of other versions read it. */
    default String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
