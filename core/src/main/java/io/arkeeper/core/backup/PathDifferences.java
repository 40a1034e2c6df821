package io.arkeeper.core.backup;

import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Some of the differences that {@code restore --path} has found. Many come in several such parts.
 *
 * @param omitted how many more of this sort follow, which only a dry run lists
 */
public record PathDifferences(List<PathDifference> listed, int omitted) implements JsonObject {
    /** The field by which a request asks for {@link ProgramLine.Kind#DIFFERENCES}. Programs of 0.6.0 send none without it. */
    public static final String WANTED = "differenceRecords";

    /** A line without its list must not pass for one without differences. */
    static PathDifferences from(Tree fields) {
        if (!fields.has("listed")) {
            throw new UnusableContent("no list of differences in " + fields.asMap());
        }
        return fields.as(PathDifferences.class, Map.of());
    }

    /** For people. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        listed.forEach(difference -> lines.add("  " + difference.sentence()));
        if (omitted > 0) {
            lines.add("  and %d more; --dry-run lists all differences".formatted(omitted));
        }
        return lines;
    }
}
