package io.arkeeper.cli.operation.top;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.util.Optional;

/**
 * A client, as far as it is known.
 *
 * @param workload as in {@code Deployment/solr}; {@code Node/NAME} for a node's address that no pod explains
 * @param uncertain whether another pod may have used the address
 */
public record Client(
        String address,
        Optional<String> user,
        Optional<String> namespace,
        Optional<String> pod,
        Optional<String> workload,
        @Json(omitEmpty = true) boolean uncertain)
        implements JsonObject {

    /** For a table: {@code search/solr-0 (StatefulSet/solr)} or the address, then the user. Not safe for a terminal. */
    public String text() {
        String name = pod.map(found -> namespace.orElseThrow() + "/" + found).orElse(address);
        return name
                + workload.map(" (%s)"::formatted).orElse("")
                + (uncertain ? "?" : "")
                + user.map(" as %s"::formatted).orElse("");
    }
}
