package io.arkeeper.bundle.oci;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.json.Tree;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.jr.ob.JSON;

/** Reads a JSON object from an external source. The tree refuses a wrong value with a {@link BundleFailure}. */
public final class JsonReader {

    private JsonReader() {}

    /** @param place what is being read, for messages, e.g. {@code index.json} */
    public static Tree read(String place, byte[] bytes) {
        try {
            if (JSON.std.anyFrom(bytes) instanceof Map<?, ?> members) {
                return Tree.strict(place, members, JsonReader::damaged);
            }
        } catch (JacksonException e) {
            // the parser's message may quote a secret
        }
        throw damaged(place + " is not a JSON object");
    }

    private static BundleFailure damaged(String problem) {
        return BundleFailure.badInput(problem + "; the file is damaged");
    }
}
