package io.arkeeper.cli.kube.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of the value {@code extraObjects}. They can be of any kind and in any namespace, and any of their fields can be
 * secret.
 *
 * @param objects by {@code Kind/name}, with the group of a custom kind, and with the namespace if that is not the release's
 */
public record ExtraObjects(Map<String, Tree> objects) {

    public static final ExtraObjects NONE = new ExtraObjects(Map.of());

    /** @param namespace of the release */
    static ExtraObjects of(List<Tree> rendered, Optional<String> namespace) {
        Map<String, Tree> objects = new LinkedHashMap<>();
        for (Tree object : rendered) {
            ApiResource resource = ApiResource.of(object);
            String id = "%s%s/%s%s"
                    .formatted(
                            object.requiredText("kind"),
                            resource.isBuiltIn() ? "" : "." + resource.group(),
                            Metadata.nameOf(object),
                            namespaceOf(object)
                                    .filter(own -> !namespace.equals(Optional.of(own)))
                                    .map(other -> " in namespace " + other)
                                    .orElse(""));
            objects.put(id, Tree.of(id, object.asMap()));
        }
        return new ExtraObjects(objects);
    }

    public static Optional<String> namespaceOf(Tree object) {
        return Metadata.namespaceOf(object).filter(name -> !name.isEmpty());
    }

    /** Those of one of Kubernetes' own kinds, in any namespace. */
    public List<Tree> ofKind(String kind) {
        return objects.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(kind + "/"))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** An object in the release's namespace. A Secret has its {@code stringData} in {@code data}, as the API server stores it. */
    public Optional<Tree> named(String kind, String name) {
        return Optional.ofNullable(objects.get(kind + "/" + name))
                .map(object -> kind.equals("Secret") ? stored(object) : object);
    }

    private static Tree stored(Tree secret) {
        Map<String, String> data = new LinkedHashMap<>();
        secret.child("data").ifPresent(entries -> data.putAll(entries.asTexts()));
        secret.child("stringData")
                .ifPresent(entries -> entries.asTexts()
                        .forEach((key, text) ->
                                data.put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8)))));
        Map<String, Object> stored = secret.asMap();
        stored.remove("stringData");
        stored.put("data", data);
        return Tree.of(secret.toString(), stored);
    }

    /** A custom object from which an operator may create the object of this name, as External Secrets, Sealed Secrets and cert-manager do. */
    public Optional<String> sourceOf(String name) {
        return objects.entrySet().stream()
                .filter(entry -> !ApiResource.of(entry.getValue()).isBuiltIn())
                .filter(entry -> Metadata.nameOf(entry.getValue()).equals(name)
                        || has(entry.getValue().asMap().get("spec"), name))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean has(Object field, String text) {
        return field instanceof Map<?, ?> fields
                ? fields.values().stream().anyMatch(inner -> has(inner, text))
                : text.equals(field);
    }

    /** The objects with whose deletion data is lost, unless their annotation tells Helm to keep them. */
    public List<String> holdingData() {
        return Stream.of("PersistentVolumeClaim", "PersistentVolume", "Namespace")
                .flatMap(kind -> ofKind(kind).stream())
                .filter(object -> !Metadata.annotationsOf(object)
                        .text("helm.sh/resource-policy")
                        .equals(Optional.of("keep")))
                .map(Tree::toString)
                .toList();
    }

    Map<String, Object> contents() {
        Map<String, Object> contents = new LinkedHashMap<>();
        objects.forEach((id, object) -> contents.put(id, object.asMap()));
        return contents;
    }

    /**
     * What an upgrade does to them, for the user. It names the fields that change, and no values.
     *
     * @param missing those that the cluster does not have
     */
    public List<String> changesSince(ExtraObjects before, List<String> missing) {
        List<String> lines = new ArrayList<>();
        objects.forEach((id, object) -> {
            if (!before.objects.containsKey(id) || missing.contains(id)) {
                lines.add("+ " + id);
                return;
            }
            Map<String, Object> old = before.objects.get(id).asMap();
            if (!old.equals(object.asMap())) {
                String fields = TreeDiff.between(old, object.asMap()).stream()
                        .map(TreeDiff.Change::path)
                        .distinct()
                        .collect(Collectors.joining(", "));
                lines.add("~ " + id + (fields.isEmpty() ? "" : ": " + fields));
            }
        });
        before.objects.keySet().stream().filter(id -> !objects.containsKey(id)).forEach(id -> lines.add("- " + id));
        return lines;
    }
}
