package io.arkeeper.cli.kube.preflight;

import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import java.util.Map;

/** The result of one check. */
public sealed interface Check extends JsonObject {

    /** What was checked, in a word or two. */
    String subject();

    /** What was found and, if something is wrong, what to do. */
    String sentence();

    /** No problem. */
    record Ok(String subject, String sentence) implements Check {}

    /** It may work, but the user should know. */
    record Warn(String subject, String sentence) implements Check {}

    /** It cannot work. */
    record Fail(String subject, String sentence) implements Check {}

    default String level() {
        return switch (this) {
            case Ok ok -> "ok";
            case Warn warn -> "warn";
            case Fail fail -> "fail";
        };
    }

    @Override
    default Map<String, Object> toMap() {
        return new FieldWriter()
                .put("subject", subject())
                .put("level", level())
                .put("sentence", sentence())
                .toMap();
    }
}
