package io.arkeeper.cli.ensemble;

import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import io.arkeeper.core.report.EnsembleReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.MembershipView;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Fetches and reads members' reports. Each is empty if the member does not answer in time, or another program answers. */
public final class MemberReports {

    private MemberReports() {}

    public static Optional<MemberReport> ask(String address, int httpPort, Duration timeout) {
        return read(get(address, httpPort, MemberReport.PATH, timeout));
    }

    public static Optional<MemberReport> read(HttpGet.Answer answer) {
        return answer.isSuccess() ? read(answer.body()) : Optional.empty();
    }

    public static Optional<MemberReport> read(String json) {
        return parse(json, MemberReport.class);
    }

    /** Also empty if the member does not lead. */
    public static Optional<MembershipView> askMembership(String address, int httpPort, Duration timeout) {
        return readMembership(get(address, httpPort, EnsembleReport.PATH, timeout));
    }

    /** Also empty if the answer is not the leader's. */
    public static Optional<MembershipView> readMembership(HttpGet.Answer answer) {
        return answer.isSuccess()
                ? parse(answer.body(), EnsembleReport.class).flatMap(EnsembleReport::membership)
                : Optional.empty();
    }

    private static HttpGet.Answer get(String address, int httpPort, String path, Duration timeout) {
        return HttpGet.from(address, httpPort, path, timeout)
                .orFromControlPort(port -> HttpGet.from(address, port, path, timeout));
    }

    private static <T extends Record & JsonObject> Optional<T> parse(String json, Class<T> type) {
        try {
            return Optional.ofNullable(JsonText.parse(json))
                    .map(fields -> Tree.strict(fields).as(type));
        } catch (IOException | UnusableContent e) {
            return Optional.empty();
        }
    }
}
