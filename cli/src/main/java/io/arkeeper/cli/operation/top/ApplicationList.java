package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.core.application.Application;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.report.ApplicationsReport.Login;
import io.arkeeper.core.report.ApplicationsReport.Refusal;
import java.time.Instant;
import java.util.List;

/**
 * The applications of an ensemble, by what all its members say.
 *
 * @param refusals the latest of each client and application, newest first
 * @param complete whether the refusals are all of the last day
 * @param unanswered the members that sent no applications
 * @param notes sentences about all that is missing
 */
public record ApplicationList(
        List<Entry> applications, List<Refused> refusals, boolean complete, List<String> unanswered, List<String> notes)
        implements JsonObject {

    public static ApplicationList read(Ensemble ensemble) {
        return of(ensemble, MemberApplications.ofAll(ensemble, ensemble.status()));
    }

    public static ApplicationList of(Ensemble ensemble, List<MemberApplications> members) {
        OldMembers.refuse(
                members.stream().flatMap(each -> each.member().stream()).toList());
        return new MergedApplications(members, new Workloads(ensemble)).list();
    }

    /**
     * An application as the leader has it, or else as another member has it.
     *
     * @param mode as in the values
     * @param enforced whether every member enforces this very entry
     * @param differing the members that do not report this entry
     * @param withoutPassword the members that have answered, and have no password for it
     * @param connections at the members that have answered
     * @param logins its own and those of its readers
     */
    public record Entry(
            @Json(flat = true) QuotaUse use,
            String mode,
            boolean removed,
            List<String> readers,
            boolean enforced,
            List<Differing> differing,
            boolean hasPassword,
            List<String> withoutPassword,
            long connections,
            List<Login> logins)
            implements JsonObject {

        static final String ENFORCE = "enforce";
        static final String REPORT = "report";

        /** Whether any member has a password for it. */
        public boolean hasOwnLogin() {
            return logins.stream()
                    .anyMatch(login -> Application.nameOf(login.name()).equals(use.name()));
        }

        /** As in {@code zk-0 did not answer; zk-1 does not have the entry}. */
        public String differences() {
            return String.join(
                    "; ",
                    differing.stream()
                            .map(each -> each.member() + " " + each.reason())
                            .toList());
        }
    }

    /** @param reason continues a sentence that begins with the member's name */
    public record Differing(String member, String reason) implements JsonObject {}

    /** See {@link Refusal}. */
    public record Refused(String application, Client client, boolean enforced, String reason, String path, Instant last)
            implements JsonObject {}
}
