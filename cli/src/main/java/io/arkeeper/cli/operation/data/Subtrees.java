package io.arkeeper.cli.operation.data;

import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.FieldWriter;
import io.arkeeper.core.report.Subtree;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The largest and the fastest growing subtrees, by two samples of one member.
 *
 * @param from the time of the earlier sample. If no member has a sample, both times and both lists are empty
 */
public record Subtrees(Optional<Instant> from, Optional<Instant> to, List<Subtree> largest, List<Subtree> growing) {

    static Subtrees from(Tree answer) {
        return new Subtrees(
                answer.instant("from"),
                answer.instant("to"),
                answer.trees("largest").stream().map(Subtree::from).toList(),
                answer.trees("growing").stream().map(Subtree::from).toList());
    }

    public Map<String, Object> asMap() {
        return new FieldWriter()
                .putIfKnown("from", from.map(Instant::toString))
                .putIfKnown("to", to.map(Instant::toString))
                .put("largest", largest.stream().map(Subtree::asMap).toList())
                .put("growing", growing.stream().map(Subtree::asMap).toList())
                .toMap();
    }
}
