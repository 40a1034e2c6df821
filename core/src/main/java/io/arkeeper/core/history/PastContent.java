package io.arkeeper.core.history;

import io.arkeeper.core.backup.Position;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.FieldWriter;
import java.util.Map;
import java.util.Optional;

/**
 * What a path held after a transaction.
 *
 * @param behind if the latest moment was asked for, and the ensemble has later transactions
 */
public record PastContent(String path, Position at, Optional<PastZnode> znode, Optional<Gap> behind) {
    public static PastContent from(Tree fields) {
        return new PastContent(
                fields.requiredText("path"),
                Position.from(fields),
                fields.text("data")
                        .map(data -> new PastZnode(data, fields.requiredText("acl"), fields.requiredText("mode"))),
                fields.child("behind").map(Gap::from));
    }

    public Map<String, Object> asMap() {
        return new FieldWriter()
                .put("path", path)
                .putAll(at.toMap())
                .put("exists", znode.isPresent())
                .putIfKnown("data", znode.map(PastZnode::base64))
                .putIfKnown("acl", znode.map(PastZnode::acl))
                .putIfKnown("mode", znode.map(PastZnode::mode))
                .putIfKnown("behind", behind.map(Gap::toMap))
                .toMap();
    }
}
