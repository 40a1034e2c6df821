package io.arkeeper.core.report;

import io.arkeeper.core.json.JsonObject;

/**
 * The leader's next change of the membership.
 *
 * @param step add, remove, wait or settled
 * @param reason its sentence, without a full stop
 * @param target the wanted numbers and their source, as a sentence
 */
public record MembershipView(String step, String reason, String target) implements JsonObject {}
