package io.arkeeper.core.history;

import io.arkeeper.core.json.JsonObject;
import java.util.Optional;

/**
 * The client of a session, as the leader saw it in a request.
 *
 * @param user its logins as an ACL names them, such as {@code sasl:solr}, separated by commas
 */
public record RecordedClient(String address, Optional<String> user) implements JsonObject {}
