package io.arkeeper.core.history;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.FieldWriter;
import java.util.Map;

/** The arguments of {@code restore --path}. */
public record RestorePoint(String path, int timeline, long zxid) {
    static RestorePoint from(Tree fields) {
        return new RestorePoint(
                fields.requiredText("path"),
                fields.required("timeline", Tree::integer),
                fields.required("undoAt", Tree::zxid));
    }

    /** Whether the restore concerns this znode. */
    public boolean includes(String znode) {
        return path.equals("/") || (znode + "/").startsWith(path + "/");
    }

    Map<String, Object> toMap() {
        return new FieldWriter()
                .put("path", path)
                .put("timeline", timeline)
                .put("undoAt", Zxid.text(zxid))
                .toMap();
    }
}
