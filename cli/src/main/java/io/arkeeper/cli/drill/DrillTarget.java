package io.arkeeper.cli.drill;

import io.arkeeper.cli.local.ClientProcess;
import io.arkeeper.cli.local.EnsembleHealth;
import io.arkeeper.core.report.MemberReport;
import java.util.List;
import java.util.Map;

/** The ensemble that a {@link Drill} tests. */
interface DrillTarget {

    /**
     * A member.
     *
     * @param incarnation differs for each process or pod; empty while there is none
     */
    record MemberPod(String pod, String incarnation, boolean ready) {}

    /** The ensemble at one moment. */
    record State(List<MemberPod> memberPods, Map<String, MemberReport> members, EnsembleHealth health) {

        MemberPod memberPod(String pod) {
            return memberPods.stream()
                    .filter(memberPod -> memberPod.pod().equals(pod))
                    .findFirst()
                    .orElse(new MemberPod(pod, "", false));
        }
    }

    State state();

    /** A client connected to one member only. */
    ClientProcess clientOf(String pod);

    /** A client that knows all members. If clients run in pods, it runs in this one. */
    ClientProcess clientOfAll(String host);

    /** Stops members at the same time with SIGTERM, as Kubernetes deletes pods. They restart without a further call. */
    void delete(List<String> pods);
}
