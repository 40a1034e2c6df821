package io.arkeeper.cli.kube.storage;

import io.arkeeper.cli.kube.objects.ClaimTemplates;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.preflight.Requirements;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.storage.NodeHosts.Host;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.InvalidSettings;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Storage classes and local PersistentVolumes for one release, in a cluster without a provisioner.
 *
 * <p>Each claim template has a class of its own. So a claim binds neither a volume of another release, nor one that is
 * meant for the transaction log. Every node gets the same volumes, and the scheduler chooses among them.
 *
 * @param assignments the values that make the release use them, for {@code --set}
 * @param owner of the folders, as {@code chown} takes it; empty if the cluster chooses the pod's user
 */
public record LocalVolumes(List<String> assignments, List<Volume> volumes, Optional<String> owner) {

    private static final Pattern SUBDOMAIN =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");
    private static final Pattern NOT_TEXT = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\uFEFF\\uFFFE\\uFFFF]");
    private static final Map<String, String> CLASS_VALUES =
            Map.of(ClaimTemplates.DATA, "storageClass", ClaimTemplates.LOG, "txnLog.storageClass");

    /** A PersistentVolume, with the labels that the selector of its claim template asks for. */
    public record Volume(
            String name, String storageClass, String size, Host host, String path, Map<String, String> labels) {}

    /** @param logFolder for the volumes of {@code txnLog.storage}; empty if they are in {@code folder}, too */
    public record Request(
            String namespace, String release, List<Host> hosts, String folder, Optional<String> logFolder) {

        private String storageClass(String template) {
            return "%s.%s.%s".formatted(namespace, release, template);
        }
    }

    /**
     * @param render renders the chart with the user's values and these assignments
     * @throws InvalidSettings if the members could not run on the volumes
     */
    public static LocalVolumes of(Request request, Function<List<String>, RenderedManifest> render) {
        List<String> assignments = Requirements.of(request.release(), render.apply(List.of())).volumes().stream()
                .map(Requirements.Volume::template)
                .filter(CLASS_VALUES::containsKey)
                .map(template -> CLASS_VALUES.get(template) + "=" + request.storageClass(template))
                .toList();
        RenderedManifest manifest = render.apply(assignments);
        Requirements needs = Requirements.of(request.release(), manifest);
        List<String> problems = problems(request, needs);
        if (!problems.isEmpty()) {
            throw new InvalidSettings(problems);
        }
        StatefulSetView set = manifest.statefulSet().orElseThrow();
        int nodes = request.hosts().size();
        int each = Math.ceilDiv(needs.servers(), nodes) + Math.ceilDiv(needs.observers(), nodes);
        Map<String, Map<String, String>> labels = new HashMap<>();
        needs.volumes()
                .forEach(volume ->
                        volume.selector().ifPresent(selector -> labels.put(volume.template(), selector.example())));
        List<Volume> volumes = new ArrayList<>();
        for (Host host : request.hosts()) {
            ClaimTemplates.sizes(set)
                    .forEach((template, size) -> IntStream.rangeClosed(1, each)
                            .forEach(number -> volumes.add(volume(
                                    request, host, template, size, number, labels.getOrDefault(template, Map.of())))));
        }
        return new LocalVolumes(assignments, volumes, owner(set.podSpec()));
    }

    private static List<String> problems(Request request, Requirements needs) {
        List<String> problems = new ArrayList<>();
        folderProblem("--folder", request.folder()).ifPresent(problems::add);
        request.logFolder()
                .flatMap(folder -> folderProblem("--txn-log-folder", folder))
                .ifPresent(problems::add);
        if (needs.volumes().isEmpty()) {
            problems.add("with ephemeral=true the members have no volumes; leave that value out");
        }
        if (request.logFolder().isPresent()
                && needs.volumes().stream()
                        .noneMatch(volume -> volume.template().equals(ClaimTemplates.LOG))) {
            problems.add(
                    "--txn-log-folder is given, but the log has no volume of its own; add --set txnLog.storage=SIZE");
        }
        needs.volumes().stream()
                .filter(volume -> !volume.storageClass().equals(Optional.of(request.storageClass(volume.template()))))
                .forEach(volume -> problems.add(
                        "the claims %s would have the storage class '%s', expected %s; remove global.storageClass, or the claim templates in merge"
                                .formatted(
                                        volume.template(),
                                        volume.storageClass().orElse(""),
                                        request.storageClass(volume.template()))));
        needs.volumes()
                .forEach(volume -> volume.selector()
                        .filter(selector -> !selector.selects(selector.example()))
                        .ifPresent(selector -> problems.add(
                                "no labels were found that fit the selector %s of the claims %s; use matchLabels, or remove claimSelector: the storage class already reserves the volumes"
                                        .formatted(selector, volume.template()))));
        if (needs.oneNodeEach() && request.hosts().size() < needs.nodes()) {
            problems.add(
                    "--nodes names %s, and the members need %d; name more nodes, or add --set servers=1 or --set antiAffinity=soft"
                            .formatted(Plural.of(request.hosts().size(), "node"), needs.nodes()));
        }
        return problems;
    }

    private static Optional<String> folderProblem(String option, String folder) {
        if (NOT_TEXT.matcher(folder).find()) {
            return Optional.of(option + " has a line break or a control character; choose another folder");
        }
        return folder.startsWith("/") && !(folder + "/").contains("/../")
                ? Optional.empty()
                : Optional.of(
                        "%s is '%s', expected an absolute path on the nodes without '..', such as /var/lib/arkeeper"
                                .formatted(option, folder));
    }

    /** The name depends on no other node, so that a run with more nodes prints the former volumes unchanged. */
    private static Volume volume(
            Request request, Host host, String template, String size, int number, Map<String, String> labels) {
        String folder =
                template.equals(ClaimTemplates.LOG) ? request.logFolder().orElse(request.folder()) : request.folder();
        String label = host.label();
        String node = SUBDOMAIN.matcher(label).matches()
                ? label
                : label.toLowerCase(Locale.ROOT).replaceAll("[_.]", "-") + "-" + Integer.toHexString(label.hashCode());
        return new Volume(
                "%s-%d.%s".formatted(request.storageClass(template), number, node),
                request.storageClass(template),
                size,
                host,
                "%s/%s/%s/%s-%d"
                        .formatted(
                                folder.replaceFirst("/+$", ""),
                                request.namespace(),
                                request.release(),
                                template,
                                number),
                labels);
    }

    private static Optional<String> owner(PodSpec pod) {
        Tree ofPod = pod.securityContext();
        Tree ofMember = pod.member().orElseThrow().securityContext();
        Optional<Long> group =
                ofPod.number("fsGroup").or(() -> ofMember.number("runAsGroup")).or(() -> ofPod.number("runAsGroup"));
        return ofMember.number("runAsUser")
                .or(() -> ofPod.number("runAsUser"))
                .map(user -> user + group.map(id -> ":" + id).orElse(""));
    }

    /** The objects, for {@code kubectl apply}. */
    public String yaml() {
        Stream<String> classes =
                volumes.stream().map(Volume::storageClass).distinct().map(name -> """
                ---
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata:
                  name: %s
                provisioner: kubernetes.io/no-provisioner
                volumeBindingMode: WaitForFirstConsumer
                reclaimPolicy: Retain
                """.formatted(name));
        return Stream.concat(classes, volumes.stream().map(LocalVolumes::yaml)).collect(Collectors.joining());
    }

    private static String yaml(Volume volume) {
        return """
                ---
                apiVersion: v1
                kind: PersistentVolume
                metadata:
                  name: %s%s
                spec:
                  storageClassName: %s
                  capacity:
                    storage: "%s"
                  accessModes: [ReadWriteOnce]
                  persistentVolumeReclaimPolicy: Retain
                  local:
                    path: '%s'
                  nodeAffinity:
                    required:
                      nodeSelectorTerms:
                        - matchExpressions:
                            - {key: %s, operator: In, values: ["%s"]}
                """.formatted(
                        volume.name(),
                        volume.labels().entrySet().stream()
                                .map(label -> "\n    %s: %s"
                                        .formatted(
                                                JsonText.of(label.getKey()).strip(),
                                                JsonText.of(label.getValue()).strip()))
                                .collect(Collectors.joining("", volume.labels().isEmpty() ? "" : "\n  labels:", "")),
                        volume.storageClass(),
                        volume.size(),
                        volume.path().replace("'", "''"),
                        NodeHosts.LABEL,
                        volume.host().label());
    }

    /** The shell lines that create the folders. They are the same on every node, and keep existing data. */
    public List<String> nodeCommands() {
        return volumes.stream()
                .map(volume -> "'" + volume.path().replace("'", "'\\''") + "'")
                .distinct()
                .map(path -> "mkdir -p " + path
                        + owner.map(ids -> " && chown %s %s && chmod 2770 %s".formatted(ids, path, path))
                                .orElse(""))
                .toList();
    }
}
