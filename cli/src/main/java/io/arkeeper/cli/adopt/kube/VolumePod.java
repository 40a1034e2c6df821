package io.arkeeper.cli.adopt.kube;

import io.arkeeper.cli.command.CommandFailure;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.command.ReleaseName;
import io.arkeeper.cli.kube.MemberContainer;
import io.arkeeper.cli.local.release.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A pod that mounts the volumes of one server and runs the member's {@code VolumeTool}, as the members' user. */
record VolumePod(Namespace namespace, ReleaseName release, Tree newSet) {

    private static final String LABEL = "arkeeper.io/volumes-for";
    private static final String MOUNTS = "/volumes/";
    private static final List<String> JAVA = List.of("/opt/java/bin/java", "@/opt/arkeeper/client.args");

    /**
     * Runs one pod for each server at the same time.
     *
     * @param claims by server, the tool's arguments: each is a list of claims
     * @return the tool's reports by server
     */
    SortedMap<Integer, Tree> run(String action, Map<Integer, List<List<String>>> claims) throws InterruptedException {
        removeAll();
        claims.forEach(
                (server, arguments) -> namespace.createIfMissing(Kind.POD, manifest(name(server), action, arguments)));
        SortedMap<Integer, Tree> reports = new TreeMap<>();
        for (int server : claims.keySet()) {
            namespace.await(Kind.POD, name(server), "finished", pod -> pod.flatMap(VolumePod::end)
                    .isPresent());
            reports.put(server, report(name(server)));
        }
        removeAll();
        return reports;
    }

    /** Shows that the image can be pulled and the pod is admitted, while the old servers still serve. */
    void tryOut() throws InterruptedException {
        run("nothing", Map.of(0, List.of()));
    }

    /** A claim cannot be deleted while a pod names it. */
    void removeAll() throws InterruptedException {
        List<String> pods = namespace.list(Kind.POD).stream()
                .filter(pod -> release.text().equals(Trees.labels(pod).get(LABEL)))
                .map(Trees::name)
                .toList();
        pods.forEach(namespace::deleteQuickly);
        for (String pod : pods) {
            namespace.remove(Kind.POD, pod);
        }
    }

    private Tree report(String pod) {
        Tree end = namespace.get(Kind.POD, pod).flatMap(VolumePod::end).orElseThrow();
        String message =
                end.text("message").or(() -> end.text("reason")).orElse("").strip();
        if (end.number("exitCode", 0) != 0) {
            throw new CommandFailure(
                    ExitCode.MEMBER_FAILED,
                    "the pod %s failed: %s".formatted(pod, message),
                    "fix that and run the same command again, or add --abort to go back");
        }
        return Trees.parse("the report of " + pod, message);
    }

    /** Of the container and not of the pod, because a mesh's sidecar keeps running. */
    private static Optional<Tree> end(Tree pod) {
        return MemberContainer.in(pod.tree("status").trees("containerStatuses"))
                .flatMap(status -> status.tree("state").child("terminated"));
    }

    private Map<String, Object> manifest(String name, String action, List<List<String>> arguments) {
        Tree members = Trees.template(newSet).tree("spec");
        Tree member = MemberContainer.in(members.trees("containers")).orElseThrow();
        List<Map<String, ?>> volumes = new ArrayList<>(List.of(Map.of("name", "tmp", "emptyDir", Map.of())));
        List<Map<String, ?>> mounts = new ArrayList<>(List.of(Map.of("name", "tmp", "mountPath", "/tmp")));
        for (String claim : arguments.stream().flatMap(List::stream).toList()) {
            String volume = "claim-" + volumes.size();
            volumes.add(Map.of("name", volume, "persistentVolumeClaim", Map.of("claimName", claim)));
            mounts.add(Map.of("name", volume, "mountPath", MOUNTS + claim));
        }
        Map<String, Object> container =
                Trees.only(member, "name", "image", "imagePullPolicy", "securityContext", "resources");
        container.put("command", command(member, action, arguments));
        container.put("volumeMounts", mounts);
        container.put("terminationMessagePolicy", "FallbackToLogsOnError");
        Map<String, Object> spec = Trees.only(
                members, "securityContext", "imagePullSecrets", "nodeSelector", "tolerations", "priorityClassName");
        spec.put("affinity", Trees.only(members.tree("affinity"), "nodeAffinity"));
        spec.put("restartPolicy", "Never");
        spec.put("automountServiceAccountToken", false);
        spec.put("containers", List.of(container));
        spec.put("volumes", volumes);
        return Map.of("metadata", Map.of("name", name, "labels", Map.of(LABEL, release.text())), "spec", spec);
    }

    private static List<String> command(Tree member, String action, List<List<String>> arguments) {
        List<String> command = new ArrayList<>(JAVA);
        member.texts("args").stream()
                .filter(argument -> argument.startsWith("-Xmx"))
                .forEach(command::add);
        command.addAll(List.of("io.arkeeper.member.VolumeTool", "/dev/termination-log", action));
        arguments.forEach(
                claims -> command.add(claims.stream().map(MOUNTS::concat).collect(Collectors.joining(","))));
        return command;
    }

    private String name(int server) {
        return "%s-volumes-%d".formatted(release, server);
    }
}
