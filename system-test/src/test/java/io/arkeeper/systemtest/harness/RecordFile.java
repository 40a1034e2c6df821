package io.arkeeper.systemtest.harness;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The file in which the leader of local members records how far the ensemble has come. */
public record RecordFile(Path path) {

    public record Content(String ensemble, long epoch, long zxid) {

        boolean isOfTerm(MemberReport leader) {
            return leader.ensemble().equals(Optional.of(ensemble))
                    && leader.epoch().equals(Optional.of(epoch));
        }
    }

    /** Empty if the file is missing or holds no JSON. */
    Optional<Content> read() {
        try {
            Tree fields = Tree.strict(JSON.std.mapFrom(Files.readString(path)));
            return fields.zxid("zxid")
                    .map(zxid -> new Content(fields.requiredText("ensemble"), fields.requiredNumber("epoch"), zxid));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Writes a record with this member's configuration. No member may run. */
    public void write(Content content, MemberReport member) throws IOException {
        Files.writeString(
                path,
                JSON.std.asString(Map.of(
                        "ensemble", content.ensemble(),
                        "configVersion", member.configVersion().orElseThrow(),
                        "config", member.config().orElseThrow().lines(),
                        "epoch", content.epoch(),
                        "zxid", Zxid.text(content.zxid()))));
    }

    /** Members then know as little as without the API server. No member may run. */
    public void delete() throws IOException {
        Files.deleteIfExists(path);
    }
}
