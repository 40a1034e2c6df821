package io.arkeeper.cli.text;

import java.io.IOException;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.jr.ob.JSON;

/** Reads and prints JSON as maps, lists and plain values. Printing cannot fail. A record comes as its {@code toMap()}. */
public final class JsonText {

    private JsonText() {}

    /**
     * Reads an object. As in Jackson, the text {@code null} gives null.
     *
     * @param source a string, bytes or a stream
     * @throws IOException if it is no JSON object; Jackson's own exception is unchecked, so a caller could overlook it
     */
    public static Map<String, Object> parse(Object source) throws IOException {
        try {
            return JSON.std.mapFrom(source);
        } catch (JacksonException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** On one line, without the fields that are null. */
    public static String of(Object value) {
        return JSON.std.asString(value);
    }

    /** For Helm's values and merge patches, where null removes a field. */
    public static String withNulls(Object value) {
        return JSON.std.with(JSON.Feature.WRITE_NULL_PROPERTIES).asString(value);
    }

    /** Without a last line end. */
    public static String indented(Object value) {
        return JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).asString(value);
    }
}
