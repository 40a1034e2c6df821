package io.arkeeper.cli.text;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Prints maps, lists and plain values as JSON, which cannot fail. A record comes as its {@code toMap()}. */
public final class JsonText {

    private JsonText() {}

    /** On one line, without the fields that are null. */
    public static String of(Object value) {
        return print(JSON.std, value);
    }

    /** For Helm's values and merge patches, where null removes a field. */
    public static String withNulls(Object value) {
        return print(JSON.std.with(JSON.Feature.WRITE_NULL_PROPERTIES), value);
    }

    /** Without a last line end. */
    public static String indented(Object value) {
        return print(JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT), value);
    }

    private static String print(JSON printer, Object value) {
        try {
            return printer.asString(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
