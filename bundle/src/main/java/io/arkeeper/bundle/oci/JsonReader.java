package io.arkeeper.bundle.oci;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.util.Map;

/** Reads a JSON object from an external source. The tree refuses a wrong value with a {@link BundleFailure}. */
public final class JsonReader {

    private JsonReader() {}

    /** @param place what is being read, for messages, e.g. {@code index.json} */
    public static Tree read(String place, byte[] bytes) {
        try {
            if (JSON.std.anyFrom(bytes) instanceof Map<?, ?> members) {
                return Tree.strict(place, members, JsonReader::damaged);
            }
        } catch (IOException e) {
            // the parser's message may quote a secret
        }
        throw damaged(place + " is not a JSON object");
    }

    private static BundleFailure damaged(String problem) {
        return BundleFailure.badInput(problem + "; the file is damaged");
    }
}
