package io.arkeeper.systemtest.kube.chart;

import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Namespace;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The number of ready members of a release over time, from the changes that Kubernetes reports. */
final class Readiness implements AutoCloseable {

    private final RunningProgram watch;
    private final int members;

    private Readiness(RunningProgram watch, int members) {
        this.watch = watch;
        this.members = members;
    }

    /** Starts to watch, and returns once it knows this number of members. */
    static Readiness of(Namespace namespace, String release, int members) {
        Readiness readiness = new Readiness(
                RunningProgram.of(List.of(
                        "kubectl",
                        "-n",
                        namespace.name(),
                        "get",
                        "pods",
                        "-l",
                        "app.kubernetes.io/instance=" + release + ",app.kubernetes.io/component=server",
                        "--watch",
                        "-o",
                        "jsonpath={.metadata.name} {.status.conditions[?(@.type==\"Ready\")].status}{\"\\n\"}")),
                members);
        readiness.watch.awaitTold("(?:.*\\n){" + members + "}");
        return readiness;
    }

    /** The lowest number of ready members since all were known. */
    int fewest() {
        Map<String, Boolean> ready = new TreeMap<>();
        int fewest = members;
        String told = watch.told();
        String whole = told.substring(0, told.lastIndexOf('\n') + 1); // the last line may be incomplete
        for (String line : whole.lines().toList()) {
            String[] words = line.split(" ", -1);
            ready.put(words[0], words[1].equals("True"));
            if (ready.size() == members) {
                fewest = Math.min(
                        fewest,
                        Math.toIntExact(ready.values().stream()
                                .filter(Boolean::booleanValue)
                                .count()));
            }
        }
        return fewest;
    }

    @Override
    public void close() {
        watch.close();
    }
}
