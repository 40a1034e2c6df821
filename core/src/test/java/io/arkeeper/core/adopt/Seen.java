package io.arkeeper.core.adopt;

import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.OldEnsembleReport;
import io.arkeeper.core.report.OldState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What members report, in short. */
final class Seen {
    private Seen() {}

    /** @param states of the voters 1, 2, 3, with spaces between them */
    static OldEnsembleReport old(String states, boolean linked, Coverage coverage) {
        Map<Long, OldState> servers = new TreeMap<>();
        for (String state : states.split(" ")) {
            servers.put(servers.size() + 1L, OldState.valueOf(state));
        }
        Optional<Long> link = linked ? Optional.of(1L) : Optional.empty();
        return new OldEnsembleReport(servers, servers.keySet(), link, link, coverage, Optional.empty());
    }

    /** Of the pods {@code zk-0} to {@code zk-2}; those without a report do not answer. It passes through the JSON fields. */
    static AdoptionState state(AdoptionReport... reports) {
        Map<String, MemberReport> members = new TreeMap<>();
        for (AdoptionReport report : reports) {
            String pod = "zk-" + members.size();
            members.put(
                    pod,
                    Tree.strict(Map.of(
                                    "name",
                                    pod,
                                    "disk",
                                    Map.of("content", report.phase() == AdoptionPhase.WAITING ? "EMPTY" : "DATA"),
                                    "adoption",
                                    report.toMap()))
                            .as(MemberReport.class));
        }
        return new AdoptionState(List.of("zk-0", "zk-1", "zk-2"), members);
    }
}
