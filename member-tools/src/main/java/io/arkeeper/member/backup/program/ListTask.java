package io.arkeeper.member.backup.program;

import io.arkeeper.core.backup.Verification;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Catalog;
import io.arkeeper.member.backup.archive.Inventory;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;

/** {@code backup list}. */
record ListTask(Archive archive) {

    Map<String, Object> run(ProgramRequest request) throws IOException {
        Catalog catalog = request.catalog(archive);
        Inventory inventory = new Inventory(catalog, request.isTrue("all") ? Long.MAX_VALUE : Inventory.NEWEST_FILES);
        return new FieldWriter()
                .put("checkedAll", inventory.checkedAll())
                .put("missing", inventory.missing())
                .put(
                        "ranges",
                        inventory.periods().stream().map(ListTask::fields).toList())
                .put("target", archive.toString())
                .put(
                        "verification",
                        Verification.last(archive.verifications(), catalog.now())
                                .map(last -> new FieldWriter()
                                        .put("at", last.at().toString())
                                        .put("passed", last.passed())
                                        .toMap()))
                .toMap();
    }

    private static Map<String, Object> fields(Inventory.Period period) {
        return new FieldWriter()
                .put("timeline", period.timeline().number())
                .put("ensemble", period.timeline().ensemble().value())
                .put("from", period.range().from().time().toString())
                .put("fromZxid", Zxid.text(period.range().from().zxid()))
                .put("to", period.range().to().time().toString())
                .put("toZxid", Zxid.text(period.range().to().zxid()))
                .put("followedBy", period.followedBy().name().toLowerCase(Locale.ROOT))
                .toMap();
    }
}
