package io.arkeeper.cli.kube.objects;

import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A rendered or live StatefulSet. A missing field has Kubernetes' default. */
public record StatefulSetView(Tree object) {

    /** The label that tells voters from observers. */
    public static final String COMPONENT = "app.kubernetes.io/component";

    /** The chart sets it during a hold, and reads it too. */
    private static final String HOLD = "arkeeper.io/rollout-hold";

    public String name() {
        return Metadata.nameOf(object);
    }

    public String uid() {
        return Metadata.uidOf(object);
    }

    public boolean isDeleting() {
        return Metadata.isDeleting(object);
    }

    /** All fields. */
    public Tree spec() {
        return object.tree("spec");
    }

    public boolean isForObservers() {
        return "observer".equals(Metadata.labelsOf(object).get(COMPONENT));
    }

    public int replicas() {
        return statedReplicas().orElse(1);
    }

    /** Without the default, for a patch. */
    public Optional<Integer> statedReplicas() {
        return spec().number("replicas").map(Math::toIntExact);
    }

    public int firstOrdinal() {
        return spec().tree("ordinals").number("start", 0);
    }

    /** @param claimed how many pods have a claim, which counts once the StatefulSet is scaled down */
    public List<String> podNames(int claimed) {
        return IntStream.range(firstOrdinal(), firstOrdinal() + Math.max(replicas(), claimed))
                .mapToObj(ordinal -> name() + "-" + ordinal)
                .toList();
    }

    /** Of its headless Service. */
    public Optional<String> serviceName() {
        return spec().text("serviceName");
    }

    public String requiredServiceName() {
        return spec().requiredText("serviceName");
    }

    public Map<String, String> selector() {
        return spec().tree("selector").textsByKey("matchLabels");
    }

    /** It has {@code metadata} and {@code spec}, as a pod has. */
    public Tree podTemplate() {
        return spec().tree("template");
    }

    public Map<String, String> podLabels() {
        return Metadata.labelsOf(podTemplate());
    }

    public PodSpec podSpec() {
        return PodSpec.of(podTemplate());
    }

    public List<Tree> claimTemplates() {
        return spec().trees(ClaimTemplates.FIELD);
    }

    public List<String> claimTemplateNames() {
        return claimTemplates().stream().map(Metadata::nameOf).toList();
    }

    /** The names of the claims that one of its pods gets. */
    public List<String> claimsOf(String pod) {
        return claimTemplateNames().stream()
                .map(template -> template + "-" + pod)
                .toList();
    }

    /** Whether Kubernetes deletes the claims, and so the data, together with it. */
    public boolean deletesItsClaims() {
        return spec().tree("persistentVolumeClaimRetentionPolicy")
                .text("whenDeleted")
                .equals(Optional.of("Delete"));
    }

    public Tree updateStrategy() {
        return spec().tree("updateStrategy");
    }

    /** Whether a pod gets the newest revision only when it is deleted. */
    public boolean isOnDelete() {
        return updateStrategy().text("type").equals(Optional.of("OnDelete"));
    }

    /**
     * Whether {@code upgrade} replaces its pods itself, because Kubernetes would stop a voter that the quorum needs, or one that
     * cannot join again. The annotation alone holds nothing: it stays if a user sets the strategy back by hand.
     */
    public boolean isHeld() {
        return isOnDelete() && Metadata.annotationsOf(object).text(HOLD).isPresent();
    }

    /** Empty if it has none, as the chart's has unless the values set one. */
    public Optional<Integer> partition() {
        return updateStrategy().tree("rollingUpdate").number("partition").map(Math::toIntExact);
    }

    public int generation() {
        return Metadata.of(object).number("generation", 0);
    }

    public int observedGeneration() {
        return status().number("observedGeneration", 0);
    }

    /** Whether its controller has seen the last change of it. */
    public boolean isNoticed() {
        return observedGeneration() >= generation();
    }

    /** Whether it has more pods than it should have. */
    public boolean isShrinking() {
        return status().number("replicas", 0) > replicas();
    }

    /** The revision that its pods should have. */
    public Optional<String> updateRevision() {
        return status().text("updateRevision");
    }

    private Tree status() {
        return object.tree("status");
    }
}
