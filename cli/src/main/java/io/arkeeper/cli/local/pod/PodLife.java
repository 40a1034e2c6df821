package io.arkeeper.cli.local.pod;

import io.arkeeper.cli.local.pod.ProbeWatch.Verdict;
import io.arkeeper.cli.local.release.PodTemplate;
import io.arkeeper.cli.local.release.ProbeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Decides when one pod is started, probed and stopped, as the kubelet and the StatefulSet controller do together.
 *
 * <ol>
 *   <li>A new process gets the startup probe. After that has passed, it gets the liveness and readiness probes,
 *       immediately and then each in its own period.
 *   <li>If the startup or liveness probe fails, the process gets SIGTERM, is killed after the grace period, and is
 * restarted as after a crash.
 *   <li>If the process exits without being asked to, that is a crash: it is restarted after {@link BackOff}.
 *   <li>If the process exits with 0 after its startup (because another program sent SIGTERM), a new pod
 * replaces it immediately.
 * </ol>
 *
 * <p>Every method takes the current time and returns the actions to carry out. All decisions are made here.
 */
public final class PodLife {

    private final PodTemplate template;
    private final BackOff backOff = new BackOff();
    private final Map<ProbeKind, ProbeWatch> probes = new EnumMap<>(ProbeKind.class);

    private PodState state = PodState.STOPPED;
    private String reason = "not started";
    private int restarts;
    private OptionalInt lastExit = OptionalInt.empty();

    private boolean wanted;
    private boolean deleted;
    private boolean startedUp;
    private long startedAt;
    private long wakeAt = Long.MAX_VALUE; // end of the grace period or of the back-off

    public PodLife(PodTemplate template) {
        this.template = template;
    }

    public PodState state() {
        return state;
    }

    /** Why the pod is in its state, in one sentence without a full stop. */
    public String reason() {
        return reason;
    }

    /** How often this pod's process was restarted; a new pod starts at 0. */
    public int restarts() {
        return restarts;
    }

    /** The last process' exit code, if one has ended. */
    public OptionalInt lastExit() {
        return lastExit;
    }

    /** When {@link #due} has to be called at the latest. */
    public long dueAt() {
        long earliest = wakeAt;
        for (ProbeWatch probe : activeProbes().values()) {
            earliest = Math.min(earliest, probe.dueAt());
        }
        return earliest;
    }

    public List<PodAction> start(long now) {
        wanted = true;
        return state == PodState.STOPPED || state == PodState.BACK_OFF ? begin(now, true) : List.of();
    }

    /** Deletes the pod. A new one replaces it after {@link #start}. */
    public List<PodAction> stop(long now) {
        wanted = false;
        deleted = true;
        if (state == PodState.BACK_OFF) {
            enter(PodState.STOPPED, "stopped");
            wakeAt = Long.MAX_VALUE;
        }
        return state.hasProcess() && state != PodState.TERMINATING ? terminate(now, "told to stop") : List.of();
    }

    public List<PodAction> due(long now) {
        List<PodAction> actions = new ArrayList<>();
        if (wakeAt <= now) {
            wakeAt = Long.MAX_VALUE;
            if (state == PodState.TERMINATING) {
                reason = "did not stop within " + seconds(template.gracePeriod()) + ": killed";
                actions.add(new PodAction.Kill());
            } else if (state == PodState.BACK_OFF) {
                actions.addAll(begin(now, false));
            }
        }
        activeProbes().forEach((kind, probe) -> {
            if (probe.isDue(now)) {
                probe.begin(now);
                actions.add(new PodAction.Probe(kind));
            }
        });
        return actions;
    }

    /** @param message the answer of the probe's endpoint, or why there is none */
    public List<PodAction> answered(ProbeKind kind, boolean success, String message, long now) {
        ProbeWatch probe = activeProbes().get(kind);
        if (probe == null) {
            return List.of(); // the process that was probed has exited
        }
        Verdict verdict = probe.answered(success);
        return switch (kind) {
            case STARTUP -> startupAnswered(verdict, message, now);
            case READINESS -> readinessAnswered(verdict, message);
            case LIVENESS ->
                verdict == Verdict.FAILED ? stopAfterFailedProbe(now, "liveness probe failed: " + message) : List.of();
        };
    }

    private List<PodAction> startupAnswered(Verdict verdict, String message, long now) {
        if (verdict == Verdict.FAILED) {
            return stopAfterFailedProbe(now, "startup probe failed: " + message);
        }
        reason = message;
        return verdict == Verdict.PASSED ? startUp(now) : List.of();
    }

    private List<PodAction> readinessAnswered(Verdict verdict, String message) {
        boolean ready = verdict == Verdict.PASSED;
        enter(ready ? PodState.READY : PodState.RUNNING, message);
        return List.of();
    }

    /** The process could not even be started, or it has ended. */
    public List<PodAction> exited(int code, long now) {
        lastExit = OptionalInt.of(code);
        boolean isNormalExit = code == 0 && startedUp;
        boolean isReplaced = deleted || isNormalExit;
        deleted = false;
        startedUp = false;
        probes.clear();
        wakeAt = Long.MAX_VALUE;
        if (!wanted) {
            enter(PodState.STOPPED, "stopped");
            return List.of();
        }
        if (isReplaced) {
            return begin(now, true);
        }
        restarts++;
        Duration wait = backOff.afterCrash(Duration.ofNanos(now - startedAt));
        if (wait.isZero()) {
            return begin(now, false);
        }
        wakeAt = now + wait.toNanos();
        enter(PodState.BACK_OFF, "ended with exit code %d, restarts in %s".formatted(code, seconds(wait)));
        return List.of();
    }

    private List<PodAction> begin(long now, boolean newPod) {
        deleted = false;
        startedAt = now;
        wakeAt = Long.MAX_VALUE;
        if (newPod) {
            restarts = 0;
            backOff.reset();
        }
        enter(PodState.STARTING, "the process is starting");
        List<PodAction> actions = new ArrayList<>();
        actions.add(new PodAction.Start(newPod));
        if (template.startup().isPresent()) {
            probes.put(ProbeKind.STARTUP, new ProbeWatch(template.startup().get(), now));
        } else {
            actions.addAll(startUp(now));
        }
        return actions;
    }

    /** The container now counts as started: the liveness and readiness probes begin. */
    private List<PodAction> startUp(long now) {
        startedUp = true;
        probes.remove(ProbeKind.STARTUP);
        watch(ProbeKind.LIVENESS, template.liveness());
        watch(ProbeKind.READINESS, template.readiness());
        enter(template.readiness().isPresent() ? PodState.RUNNING : PodState.READY, reason);
        return due(now);
    }

    private void watch(ProbeKind kind, Optional<ProbeSpec> spec) {
        spec.ifPresent(present -> probes.put(kind, new ProbeWatch(present, startedAt)));
    }

    private List<PodAction> stopAfterFailedProbe(long now, String why) {
        startedUp = false; // a failed probe stops it, so this is not a normal exit
        return terminate(now, why);
    }

    private List<PodAction> terminate(long now, String why) {
        wakeAt = now + template.gracePeriod().toNanos();
        enter(PodState.TERMINATING, why);
        return List.of(new PodAction.Terminate());
    }

    private Map<ProbeKind, ProbeWatch> activeProbes() {
        return state == PodState.TERMINATING ? Map.of() : Collections.unmodifiableMap(probes);
    }

    private void enter(PodState next, String why) {
        state = next;
        reason = why;
    }

    private static String seconds(Duration duration) {
        return duration.toSeconds() + " s";
    }
}
