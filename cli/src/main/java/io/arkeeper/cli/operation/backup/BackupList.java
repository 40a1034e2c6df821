package io.arkeeper.cli.operation.backup;

import io.arkeeper.core.backup.Verification;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a backup can restore.
 *
 * @param periods the oldest first
 * @param verification the last one; a copy holds those of its original
 * @param fileCheck empty if the member's version does not look for missing files
 * @param warnings of the leader, about its own backup
 */
public record BackupList(
        String target,
        List<Period> periods,
        Optional<Verification> verification,
        Optional<FileCheck> fileCheck,
        List<String> warnings) {
    /** A time without a gap. */
    public record Period(
            int timeline, String ensemble, Instant from, long fromZxid, Instant to, long toZxid, After followedBy) {
        static Period from(Tree fields) {
            return new Period(
                    Integer.parseInt(fields.requiredText("timeline")),
                    fields.requiredText("ensemble"),
                    Instant.parse(fields.requiredText("from")),
                    Long.decode(fields.requiredText("fromZxid")),
                    Instant.parse(fields.requiredText("to")),
                    Long.decode(fields.requiredText("toZxid")),
                    After.valueOf(fields.requiredText("followedBy").toUpperCase(Locale.ROOT)));
        }

        Map<String, Object> toMap() {
            return new FieldWriter()
                    .put("timeline", timeline)
                    .put("ensemble", ensemble)
                    .put("from", from.toString())
                    .put("fromZxid", Zxid.text(fromZxid))
                    .put("to", to.toString())
                    .put("toZxid", Zxid.text(toZxid))
                    .put("followedBy", followedBy.toString())
                    .toMap();
        }
    }

    public enum After {
        NOTHING,
        GAP,
        RESTORE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param missing a description of each group of missing files */
    public record FileCheck(boolean checkedAll, List<String> missing) {}

    /** @param all whether missing files are looked for in the whole backup, and not only in about its newest week */
    public static BackupList read(BackupTasks tasks, boolean all) throws IOException {
        Tree list = tasks.run("list", Map.of("all", all));
        List<String> warnings = tasks.source().isOwnTarget()
                ? tasks.members()
                        .flatMap(BackupMembers::leader)
                        .flatMap(MemberReport::backup)
                        .map(BackupReport::warnings)
                        .orElse(List.of())
                : List.of();
        return new BackupList(
                list.requiredText("target"),
                list.trees("ranges").stream().map(Period::from).toList(),
                list.child("verification")
                        .map(last -> new Verification(Instant.parse(last.requiredText("at")), last.isTrue("passed"))),
                list.has("checkedAll")
                        ? Optional.of(new FileCheck(list.isTrue("checkedAll"), list.texts("missing")))
                        : Optional.empty(),
                warnings);
    }

    /** The fields of {@code backup list -o json}. */
    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("checkedAll", fileCheck.map(FileCheck::checkedAll))
                .put("missing", fileCheck.map(FileCheck::missing))
                .put("ranges", periods.stream().map(Period::toMap).toList())
                .put("target", target)
                .put("verification", verification.map(last -> new FieldWriter()
                        .put("at", last.at().toString())
                        .put("passed", last.passed())
                        .toMap()))
                .toMap();
    }
}
