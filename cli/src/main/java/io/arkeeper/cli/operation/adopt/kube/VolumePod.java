package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.objects.ContainerView;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.PodStatusView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.preflight.Check;
import io.arkeeper.core.SecondJvm;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A pod that mounts the volumes of one server and runs the member's {@code VolumeTool}, as the members' user. */
record VolumePod(Namespace namespace, ReleaseName release, StatefulSetView newSet) {

    private static final String LABEL = "arkeeper.io/volumes-for";
    private static final ApiResource ACCOUNTS = new ApiResource("", "v1", "serviceaccounts");
    private static final String MOUNTS = "/volumes/";

    /**
     * What the tool gets for one server.
     *
     * @param claims its arguments: each is a list of claims
     * @param facts as {@link #facts} returns them
     */
    record Task(List<List<String>> claims, List<String> facts) {}

    /**
     * Tells the tool where the database is, so that it does not search.
     *
     * @param known has the paths on the two claims, and may have what the server last reported
     */
    static List<String> facts(String snapshotClaim, String logClaim, Tree known) {
        List<String> facts = new ArrayList<>();
        known.text("snapshots").ifPresent(path -> facts.add("snapshots=" + MOUNTS + snapshotClaim + "/" + path));
        known.text("logs").ifPresent(path -> facts.add("logs=" + MOUNTS + logClaim + "/" + path));
        known.text("had").ifPresent(reading -> facts.add("had=" + reading));
        return facts;
    }

    static boolean isOne(Tree pod) {
        return Metadata.labelsOf(pod).containsKey(LABEL);
    }

    /**
     * Runs one pod for each server at the same time.
     *
     * @return the tool's reports by server
     */
    SortedMap<Integer, Tree> run(String action, Map<Integer, Task> tasks) throws InterruptedException {
        removeAll();
        tasks.forEach(
                (server, task) -> namespace.createIfMissing(ApiResource.PODS, manifest(name(server), action, task)));
        SortedMap<Integer, Tree> reports = new TreeMap<>();
        for (int server : tasks.keySet()) {
            namespace.await(
                    ApiResource.PODS,
                    name(server),
                    "finished",
                    pod -> pod.flatMap(VolumePod::end).isPresent());
            reports.put(server, report(name(server)));
        }
        removeAll();
        return reports;
    }

    /** Shows that the image can be pulled and the pod is admitted, while the old servers still serve. */
    void tryOut() throws InterruptedException {
        try {
            requireComparing(run("nothing", Map.of(0, new Task(List.of(), List.of())))
                    .get(0));
        } finally {
            removeAll();
        }
    }

    /** Why the API server would not create a pod for these claims; it is created by the user, so nothing overrides this. */
    List<String> denial(List<Tree> claims, Consumer<String> warning) {
        Task task = new Task(List.of(claims.stream().map(Metadata::nameOf).toList()), List.of());
        Optional<Check> check = namespace.admission().ofPod(Tree.of("Pod", manifest(name(0), "inspect", task)));
        check.filter(Check.Warn.class::isInstance).map(Check::sentence).ifPresent(warning);
        return check.filter(Check.Fail.class::isInstance).map(Check::sentence).stream()
                .toList();
    }

    /** The tool of version 0.1.0 guesses where the data are, and compares nothing. */
    static void requireComparing(Tree report) {
        if (!report.has("version")) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "the image is older than this command, and cannot compare the volumes with their servers; set"
                            + " image.tag to this version's, and run the same command again");
        }
    }

    /** A claim cannot be deleted while a pod names it. */
    void removeAll() throws InterruptedException {
        List<String> pods = namespace
                .list(
                        ApiResource.PODS,
                        Fields.of("metadata.name", "metadata.labels"),
                        pod -> release.text().equals(Metadata.labelsOf(pod).get(LABEL)))
                .stream()
                .map(Metadata::nameOf)
                .toList();
        pods.forEach(namespace::deleteQuickly);
        for (String pod : pods) {
            namespace.remove(ApiResource.PODS, pod);
        }
    }

    private Tree report(String pod) {
        Tree end = namespace.get(ApiResource.PODS, pod).flatMap(VolumePod::end).orElseThrow();
        String message =
                end.text("message").or(() -> end.text("reason")).orElse("").strip();
        if (end.number("exitCode", 0) != 0) {
            throw new CommandFailure(
                            ExitCode.MEMBER_FAILED,
                            "the pod %s failed: %s".formatted(pod, message),
                            "fix that and run the same command again, or add --abort to go back")
                    .namingWayBack();
        }
        return Trees.parse("the report of " + pod, message);
    }

    /** Of the container and not of the pod, because a mesh's sidecar keeps running. */
    private static Optional<Tree> end(Tree pod) {
        return PodStatusView.of(pod)
                .member()
                .flatMap(status -> status.tree("state").child("terminated"));
    }

    private Map<String, Object> manifest(String name, String action, Task task) {
        PodSpec members = newSet.podSpec();
        ContainerView member = members.member().orElseThrow();
        List<Map<String, ?>> volumes = new ArrayList<>(List.of(Map.of("name", "tmp", "emptyDir", Map.of())));
        List<Map<String, ?>> mounts = new ArrayList<>(List.of(Map.of("name", "tmp", "mountPath", "/tmp")));
        for (String claim : task.claims().stream().flatMap(List::stream).toList()) {
            String volume = "claim-" + volumes.size();
            volumes.add(Map.of("name", volume, "persistentVolumeClaim", Map.of("claimName", claim)));
            mounts.add(Map.of("name", volume, "mountPath", MOUNTS + claim));
        }
        Map<String, Object> container =
                Trees.only(member.tree(), "name", "image", "imagePullPolicy", "securityContext", "resources");
        container.put("command", command(member, action, task));
        container.put("volumeMounts", mounts);
        container.put("terminationMessagePolicy", "FallbackToLogsOnError");
        Map<String, Object> spec = Trees.only(
                members.tree(),
                "securityContext",
                "imagePullSecrets",
                "nodeSelector",
                "tolerations",
                "priorityClassName",
                "runtimeClassName",
                "hostUsers");
        // The user's own account may grant a pull secret or OpenShift's SCC; that of the release does not exist yet.
        members.tree()
                .text("serviceAccountName")
                .filter(account -> ClusterFailure.unlessForbidden(() -> namespace.get(ACCOUNTS, account))
                        .flatMap(found -> found)
                        .isPresent())
                .ifPresent(account -> spec.put("serviceAccountName", account));
        spec.put("affinity", Trees.only(members.affinity(), "nodeAffinity"));
        spec.put("restartPolicy", "Never");
        spec.put("automountServiceAccountToken", false);
        spec.put("containers", List.of(container));
        spec.put("volumes", volumes);
        return Map.of("apiVersion", "v1", "kind", "Pod", "metadata", metadata(name), "spec", spec);
    }

    /** The members' labels and annotations, with other values for the labels by which Services select members. */
    private Map<String, Object> metadata(String name) {
        Map<String, String> labels = new TreeMap<>(newSet.podLabels());
        List.of("app", "app.kubernetes.io/name", StatefulSetView.COMPONENT)
                .forEach(key -> labels.put(key, "arkeeper-volumes"));
        labels.put(LABEL, release.text());
        Map<String, Object> metadata = Trees.only(Metadata.of(newSet.podTemplate()), "annotations");
        metadata.put("name", name);
        metadata.put("labels", labels);
        return metadata;
    }

    static List<String> command(ContainerView member, String action, Task task) {
        List<String> command = new ArrayList<>(SecondJvm.inPod(List.of()));
        member.args().stream().filter(argument -> argument.startsWith("-Xmx")).forEach(command::add);
        command.addAll(List.of("io.arkeeper.member.VolumeTool", "/dev/termination-log", action));
        task.claims()
                .forEach(claims ->
                        command.add(claims.stream().map(MOUNTS::concat).collect(Collectors.joining(","))));
        task.facts().forEach(fact -> command.add(fact.replace("$", "$$"))); // the kubelet expands $(NAME)
        return command;
    }

    private String name(int server) {
        return "%s-volumes-%d".formatted(release, server);
    }
}
