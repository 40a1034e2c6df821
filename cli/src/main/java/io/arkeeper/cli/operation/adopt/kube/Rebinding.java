package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves a PersistentVolume from one claim to another. It can be repeated after an interruption, in either direction. */
record Rebinding(Namespace namespace) {

    /** The claim as it can be created again, without what Kubernetes added when it bound it. */
    static Map<String, Object> saved(Tree claim) {
        Map<String, Object> metadata = Trees.only(Metadata.of(claim), "name", "labels");
        Map<String, String> annotations = Metadata.annotationsOf(claim).asTexts();
        annotations.keySet().removeIf(key -> key.startsWith("pv.kubernetes.io/"));
        metadata.put("annotations", annotations);
        Map<String, Object> spec = Trees.only(
                claim.tree("spec"),
                "accessModes",
                "resources",
                "storageClassName",
                "volumeAttributesClassName",
                "volumeMode",
                "volumeName");
        spec.putIfAbsent(
                "storageClassName",
                annotations.getOrDefault("volume.beta.kubernetes.io/storage-class", "")); // not the default class
        return Map.of("metadata", metadata, "spec", spec);
    }

    static String volume(Tree claim) {
        return claim.tree("spec").text("volumeName").orElse("");
    }

    /**
     * The volume gets the reclaim policy Retain first, and is reserved for one of the two claims at all times. Kubernetes
     * binds the new claim within 15 seconds, and its pod waits for that.
     */
    void move(String from, Tree to) throws InterruptedException {
        String volume = volume(to);
        String name = Metadata.nameOf(to);
        reclaim(volume, "Retain");
        if (!from.equals(name)
                && namespace
                        .get(ApiResource.CLAIMS, from)
                        .filter(claim -> volume(claim).equals(volume))
                        .isPresent()) {
            namespace.remove(ApiResource.CLAIMS, from);
        }
        namespace.await(
                ApiResource.CLAIMS,
                name,
                "deleted",
                claim -> claim.map(ClaimView::of).filter(ClaimView::deleting).isEmpty());
        Optional<Tree> existing = namespace.get(ApiResource.CLAIMS, name);
        if (existing.isEmpty()) {
            Map<String, Object> reference = Trees.removing(List.of("uid", "resourceVersion"));
            reference.putAll(Map.of("namespace", namespace.name(), "name", name));
            namespace.patch(ApiResource.VOLUMES, volume, Map.of("spec", Map.of("claimRef", reference)));
            namespace.createIfMissing(ApiResource.CLAIMS, to.asMap());
        } else if (volume(existing.get()).equals(volume)) {
            namespace.patch(ApiResource.CLAIMS, name, Map.of("metadata", Trees.only(Metadata.of(to), "labels")));
        } else {
            throw new CommandFailure(
                    ExitCode.ALREADY_RUNNING,
                    ("the claim %s was created in the meantime, and not for the volume %s; scale its StatefulSet to 0,"
                                    + " delete the claim, and run the same command again")
                            .formatted(name, volume));
        }
    }

    void reclaim(String volume, String policy) {
        namespace.patch(ApiResource.VOLUMES, volume, Map.of("spec", Map.of("persistentVolumeReclaimPolicy", policy)));
    }

    /** Whether its files keep their owner, whatever the pod's {@code fsGroup} is. */
    boolean ignoresFsGroup(Tree claim) {
        return namespace
                .get(ApiResource.VOLUMES, volume(claim))
                .map(found -> found.tree("spec"))
                .filter(spec -> spec.has("hostPath") || spec.has("nfs"))
                .isPresent();
    }

    String reclaimPolicy(String volume) {
        return namespace
                .get(ApiResource.VOLUMES, volume)
                .orElseThrow()
                .tree("spec")
                .requiredText("persistentVolumeReclaimPolicy");
    }
}
