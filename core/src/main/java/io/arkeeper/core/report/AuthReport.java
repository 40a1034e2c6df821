package io.arkeeper.core.report;

import io.arkeeper.core.json.JsonObject;
import java.util.Optional;

/**
 * The field {@code auth} of a {@link MemberReport}.
 *
 * @param sasl whether clients can authenticate with SASL
 * @param required whether they must
 * @param quorum whether members authenticate to each other
 */
public record AuthReport(boolean sasl, boolean required, boolean quorum, Optional<String> warning)
        implements JsonObject {}
