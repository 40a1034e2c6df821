package io.arkeeper.systemtest.soak;

import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One round: clients work, faults happen, everything is healed, and the whole history is checked through every member.
 * The seed decides what happens and when; a failed round can be repeated with it.
 */
final class SoakRound {

    /**
     * @param sizes all numbers of servers that were wanted
     * @param pairs how often two faults happened at once
     * @param longestPause the longest time without an acknowledged write
     * @param violations empty if there are none
     */
    record Result(
            List<Fault> faults,
            Set<Integer> sizes,
            int pairs,
            CheckedCounts checked,
            Duration longestPause,
            List<String> violations) {}

    private final TestEnsemble ensemble;
    private final Schedule schedule;
    private final FaultInjector injector;
    private final FileFaults files;
    private final CheckedWorkload workload;

    /**
     * @param servers the current number of members
     * @param pause of each client between two operations, on average
     */
    SoakRound(
            TestEnsemble ensemble,
            SoakEnvironment environment,
            int servers,
            Schedule schedule,
            long seed,
            Duration pause) {
        this.ensemble = ensemble;
        this.schedule = schedule;
        this.files = environment.files();
        this.injector = new FaultInjector(ensemble, environment, servers);
        this.workload = new CheckedWorkload(
                "/soak-" + Long.toHexString(seed), seed, pause, injector::clients, injector::refusesGrowth);
    }

    /** The number of servers after the round. */
    int servers() {
        return injector.servers();
    }

    Result run() throws Exception {
        injector.begin(schedule);
        workload.prepare();
        workload.start();
        try {
            for (Step step : schedule.steps()) {
                happen(step);
            }
            injector.heal();
        } finally {
            workload.stop();
        }
        injector.heal(); // the last writes may have filled a volume, and no member may be left out of the check
        List<String> violations = new ArrayList<>(injector.violations());
        violations.addAll(files.violations(ensemble));
        Map<String, String> members =
                ensemble.running().stream().collect(Collectors.toMap(pod -> pod, ensemble::clientsOf));
        violations.addAll(workload.violations(members));
        for (String pod : members.keySet()) {
            violations.addAll(VolumeCheck.violations(pod, ensemble.files(pod), files));
            if (ensemble.hasRunOutOfMemory(pod)) {
                violations.add(pod + " has run out of memory");
            }
            if (ensemble.hasFailedToApply(pod)) {
                violations.add(pod + " has failed to apply a transaction");
            }
            if (ensemble.hasHadDifferingData(pod)) {
                violations.add(pod + " has had other data than the leader");
            }
            if (ensemble.hasReportedLostWrites(pod)) {
                violations.add(pod + " has reported lost writes");
            }
        }
        if (violations.isEmpty()) { // a removal that fails must not hide them
            workload.remove(ensemble.clientsOf(ensemble.pod(0)));
        }
        return new Result(
                injector.happened(),
                injector.sizes(),
                injector.pairs(),
                workload.checked(),
                workload.longestPause(),
                violations);
    }

    private void happen(Step step) throws IOException, InterruptedException {
        if (!schedule.defaultTicks()) {
            injector.happen(step, System.nanoTime());
            return;
        }
        Map<String, String> members = new TreeMap<>();
        ensemble.running().forEach(pod -> members.put(ensemble.pods().address(pod), ensemble.clientsOf(pod)));
        try (IdleHolders holders = workload.idleHolders(step.pick())) {
            holders.takeLocks(members);
            injector.happen(step, holders.aim());
        }
    }
}
