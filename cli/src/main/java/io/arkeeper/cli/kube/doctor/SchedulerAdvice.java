package io.arkeeper.cli.kube.doctor;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * What to do about a pod that no node can run. The scheduler gives one reason for all cases, {@code Unschedulable}, so
 * the cause is read from the messages of its plugins; the first match counts.
 */
enum SchedulerAdvice {
    REPELLED(
            "existing pods anti-affinity rules",
            "pods on the free nodes have a required anti-affinity against the members, which antiAffinity cannot change:"
                    + " add a node, or set appLabel=arkeeper if they select app=zookeeper"),
    WITHOUT_ZONE(
            "missing required label",
            "a node lacks the label by which members are spread: for zoneSpread=hard, run"
                    + " `kubectl label node NODE topology.kubernetes.io/zone=ZONE`, or set zoneSpread=soft"),
    SHARES_NO_NODE(
            "pods? anti-affinity rules",
            "there are fewer usable nodes than members: add or uncordon a node, or set antiAffinity=soft"),
    MEMORY(
            "Insufficient memory",
            "no node has enough free memory: lower resources.requests.memory and heap, or add a node"),
    CPU("Insufficient cpu", "no node has enough free CPU: lower resources.requests.cpu, or add a node"),
    VOLUME(
            // the first wording is of Kubernetes before 1.35
            "volume node affinity conflict|PersistentVolume's node affinity",
            "its volume belongs to a node or zone that cannot run it: bring that node back"),
    ZONES(
            "topology spread constraints",
            "the zones would be unequal: add or uncordon a node in the zone with the fewest members, or set zoneSpread=soft"),
    LABELS(
            "node affinity/selector",
            "no node that is free has the labels that nodeSelector or affinity ask for: label one, or change the values"),
    TAINT("taint", "every other node has a taint that the pod does not tolerate: remove it, or set tolerations"),
    PODS("Too many pods", "the nodes have reached their limit of pods: add a node, or raise the kubelets' maxPods"),
    OTHER("", "fix what the scheduler reports there");

    private static final String PREEMPTION = "preemption:"; // repeats the reasons

    private final Pattern pattern;
    private final String advice;

    SchedulerAdvice(String pattern, String advice) {
        this.pattern = Pattern.compile(pattern);
        this.advice = advice;
    }

    static boolean namesAntiAffinity(String message) {
        return SHARES_NO_NODE.pattern.matcher(message).find();
    }

    /**
     * @param message of the pod's condition PodScheduled
     * @param othersServe whether the other members are a quorum, and so can fill a new volume
     */
    static String on(String message, boolean othersServe) {
        String reasons = message.split(PREEMPTION, 2)[0];
        SchedulerAdvice found = Arrays.stream(values())
                .filter(each -> each.pattern.matcher(reasons).find())
                .findFirst()
                .orElse(OTHER);
        return found.advice
                + (found == VOLUME && othersServe ? ", or run `arkeeper member replace` with this pod" : "");
    }
}
