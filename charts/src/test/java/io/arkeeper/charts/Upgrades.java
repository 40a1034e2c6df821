package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;

import com.google.gson.JsonObject;
import io.arkeeper.charts.Helm.RefusedByHelm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A release in a simulated cluster that keeps its objects from one upgrade to the next. Helm in this JVM cannot query a
 * cluster, so it renders a copy of the chart in which {@code lookup}, {@code now} and {@code .Release.IsUpgrade} have
 * fixed results.
 */
final class Upgrades {

    private static final String LOOKUP = "lookup (index . 1) (index . 2) (first .).Release.Namespace (index . 3)";
    private static final String FOUND =
            "(get ((first .).Files.Get \"cluster.json\" | fromJson) (printf \"%s/%s\" (index . 2) (index . 3))"
                    + " | default dict)";
    private static final String HAS_CLUSTER = "if .Capabilities.APIVersions.Has \"apps/v1/StatefulSet\"";
    private static final String NOW = "now | unixEpoch";
    private static final String IS_UPGRADE = ".Release.IsUpgrade";
    private static final String KEEP = "helm.sh/resource-policy";

    private final Release release;
    private final JsonObject objects = new JsonObject();
    private boolean installed;

    Upgrades(Release release) {
        this.release = release;
    }

    /** Renders the objects without applying them. */
    Manifest render(String values, Instant now) throws RefusedByHelm {
        try (ChartCopy.Temporary copy = chart(now)) {
            return HELM.render(release.of(copy.chart()).with(values));
        }
    }

    List<String> problems(String values, Instant now) {
        try (ChartCopy.Temporary copy = chart(now)) {
            return Refusal.problems(HELM, release.of(copy.chart()).with(values));
        }
    }

    /** Helm's whole error message. */
    String message(String values, Instant now) {
        try (ChartCopy.Temporary copy = chart(now)) {
            return Refusal.message(HELM, release.of(copy.chart()).with(values));
        }
    }

    String notes(String values, Instant now) throws RefusedByHelm {
        try (ChartCopy.Temporary copy = chart(now)) {
            return HELM.notes(release.of(copy.chart()).with(values));
        }
    }

    /** Renders and applies all objects. The first call is the installation. */
    Manifest upgrade(String values, Instant now) throws RefusedByHelm {
        Manifest manifest = render(values, now);
        manifest.objects().values().forEach(object -> put(object, now));
        installed = true;
        return manifest;
    }

    /** The next rendering is an upgrade, of a release that has no objects of this chart. */
    void installAnotherChart() {
        installed = true;
    }

    /** Removes all objects except those with the annotation that keeps them. */
    void uninstall() {
        objects.keySet().removeIf(key -> {
            JsonObject annotations = metadata(objects.getAsJsonObject(key)).getAsJsonObject("annotations");
            return annotations == null || !annotations.has(KEEP);
        });
        installed = false;
    }

    /** Applies one object. */
    void put(JsonObject object, Instant now) {
        String key = object.get("kind").getAsString() + "/"
                + metadata(object).get("name").getAsString();
        String created = objects.has(key)
                ? metadata(objects.getAsJsonObject(key))
                        .get("creationTimestamp")
                        .getAsString()
                : now.toString();
        metadata(object).addProperty("creationTimestamp", created);
        objects.add(key, object);
    }

    void remove(String key) {
        objects.remove(key);
    }

    /** The object in the cluster. Tests can change it. */
    JsonObject object(String key) {
        return objects.getAsJsonObject(key);
    }

    JsonObject secret(String name) {
        return object("Secret/" + name);
    }

    private static JsonObject metadata(JsonObject object) {
        return object.getAsJsonObject("metadata");
    }

    /** The objects, and below "KIND/" what {@code lookup} returns for an empty name. */
    private JsonObject withLists() {
        JsonObject all = objects.deepCopy();
        all.add("StatefulSet/", Yaml.document("items: []"));
        objects.asMap()
                .forEach((key, object) -> all.asMap()
                        .computeIfAbsent(key.replaceFirst("/.*", "/"), kind -> Yaml.document("items: []"))
                        .getAsJsonObject()
                        .getAsJsonArray("items")
                        .add(object));
        return all;
    }

    private ChartCopy.Temporary chart(Instant now) {
        ChartCopy.Temporary copy = ChartCopy.withReplaced(release.chart(), LOOKUP, FOUND);
        String moment = "\"%d\"".formatted(now.getEpochSecond());
        try (Stream<Path> files = Files.walk(copy.chart())) {
            for (Path file : files.toList()) {
                if (file.endsWith("Chart.yaml")) {
                    Files.writeString(
                            file.resolveSibling("cluster.json"), withLists().toString());
                } else if (file.endsWith("_cluster.tpl")) {
                    replace(file, Map.of(HAS_CLUSTER, "if true", FOUND, FOUND, IS_UPGRADE, String.valueOf(installed)));
                } else if (file.endsWith("_certificates.tpl")) {
                    replace(file, Map.of(NOW, moment, IS_UPGRADE, String.valueOf(installed)));
                } else if (file.endsWith("_authority.tpl")) {
                    replace(file, Map.of(NOW, moment));
                }
            }
            return copy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void replace(Path template, Map<String, String> replacements) throws IOException {
        String text = Files.readString(template);
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            if (!text.contains(replacement.getKey())) {
                throw new IllegalStateException(template + " does not contain " + replacement.getKey());
            }
            text = text.replace(replacement.getKey(), replacement.getValue());
        }
        Files.writeString(template, text);
    }
}
