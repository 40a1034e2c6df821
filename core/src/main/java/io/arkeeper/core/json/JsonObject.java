package io.arkeeper.core.json;

import java.util.Map;

/**
 * A record that is written as a JSON object, and that {@link Tree#as} reads. <b>The names and the order of its components
 * are those of the fields</b>, which programs of other versions read; a golden file fixes them.
 *
 * <p>An empty optional is left out, an instant is text in ISO 8601, and a duration is a number of milliseconds. A missing
 * or null field is read as empty or false where the component can be that, and is refused otherwise. Unknown fields are
 * ignored. {@link Json} has the exceptions.
 *
 * <p>A record of an irregular shape overrides {@link #toMap}, and declares {@code static from(Tree)} to be read.
 */
public interface JsonObject {

    /** The fields, whose values are only maps, lists, texts, numbers and booleans. */
    default Map<String, Object> toMap() {
        return FieldWriter.of(this, Map.of()).toMap();
    }
}
