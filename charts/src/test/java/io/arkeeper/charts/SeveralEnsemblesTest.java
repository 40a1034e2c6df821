package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several ensembles in one release: each selector matches only the pods of its own ensemble. */
class SeveralEnsemblesTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String LABEL = "arkeeper.io/ensemble";
    private static final String EVERYTHING =
            "observers: 1, networkPolicy: {enabled: true, egress: true, clients: [{podSelector:"
                    + " {matchLabels: {a: b}}}]}, podMonitor: {enabled: true}";
    private static final String BOTH = """
            search: {zookeeper: {fullnameOverride: search-zk, %s}}
            stream: {zookeeper: {fullnameOverride: stream-zk, %s}}
            """.formatted(EVERYTHING, EVERYTHING);

    @TempDir
    Path platform;

    private Release umbrella() {
        return MYZK.of(UmbrellaChart.ofSearchAndStream(platform));
    }

    private static Set<String> ensembles(Manifest manifest) {
        Set<String> names = new TreeSet<>();
        manifest.objects().keySet().stream()
                .filter(key -> key.startsWith("StatefulSet/") && !key.endsWith("-observer"))
                .forEach(key -> names.add(key.substring("StatefulSet/".length())));
        return names;
    }

    /** Selectors of an object, except a StatefulSet's own: it finds its pods by owner and name. */
    private static void collectSelectors(JsonElement element, List<JsonObject> selectors) {
        if (element.isJsonArray()) {
            element.getAsJsonArray().forEach(entry -> collectSelectors(entry, selectors));
        } else if (element.isJsonObject()) {
            element.getAsJsonObject().entrySet().forEach(entry -> {
                boolean isSelector =
                        Set.of("selector", "podSelector", "labelSelector").contains(entry.getKey());
                if (isSelector) {
                    JsonObject selector = entry.getValue().getAsJsonObject();
                    selectors.add(selector.has("matchLabels") ? selector.getAsJsonObject("matchLabels") : selector);
                } else {
                    collectSelectors(entry.getValue(), selectors);
                }
            });
        }
    }

    private static List<JsonObject> selectors(Manifest manifest, String ensemble) {
        List<JsonObject> selectors = new ArrayList<>();
        manifest.objects().forEach((key, object) -> {
            if (key.matches(".*/" + ensemble + "(-headless|-peers|-observer|-external-[0-9])?")) {
                JsonObject spec = key.startsWith("StatefulSet/")
                        ? object.getAsJsonObject("spec").getAsJsonObject("template")
                        : object.getAsJsonObject("spec");
                if (spec != null) {
                    collectSelectors(spec, selectors);
                }
            }
        });
        return selectors;
    }

    private static void assertThatEachSelectsItsOwnPods(Manifest manifest) {
        Set<String> ensembles = ensembles(manifest);
        assertThat(ensembles).hasSizeGreaterThan(1);
        for (String one : ensembles) {
            for (String other : ensembles) {
                JsonObject pods = manifest.at("StatefulSet/" + other, "spec", "template", "metadata", "labels")
                        .getAsJsonObject();
                assertThat(selectors(manifest, one).stream()
                                .filter(selector -> pods.entrySet().containsAll(selector.entrySet())))
                        .as("selectors of %s that select pods of %s", one, other)
                        .hasSizeBetween(one.equals(other) ? 4 : 0, one.equals(other) ? 20 : 0);
            }
        }
    }

    @Test
    void twoDependenciesWithAnEnsembleEach_selectTheirOwnPods() throws Exception {
        assertThatEachSelectsItsOwnPods(HELM.render(umbrella().with(BOTH)));
    }

    @Test
    void oneWithoutANameOfItsOwn_selectsItsOwnPodsToo() throws Exception {
        assertThatEachSelectsItsOwnPods(
                HELM.render(umbrella().with("stream: {zookeeper: {fullnameOverride: stream-zk}}")));
    }

    @Test
    void aliasesWithTheSameNameOverride_selectTheirOwnPods() throws Exception {
        Release aliases = MYZK.of(UmbrellaChart.write(platform, List.of("one", "two", "three"), List.of()));

        assertThatEachSelectsItsOwnPods(HELM.render(aliases.with("""
                one: {nameOverride: zk, fullnameOverride: one}
                two: {nameOverride: zk, fullnameOverride: two}
                """)));
    }

    @Test
    void oneOfTheParentChartAndOneOfADependency_selectTheirOwnPods() throws Exception {
        UmbrellaChart.write(platform.resolve("charts/search"), List.of("zookeeper"), List.of());
        Release nested = MYZK.of(UmbrellaChart.write(platform, List.of("zookeeper"), List.of("search")));

        assertThatEachSelectsItsOwnPods(HELM.render(nested.with("search: {zookeeper: {fullnameOverride: search-zk}}")));
    }

    @Test
    void serviceMonitors_findTheirOwnService() throws Exception {
        Manifest manifest = HELM.render(umbrella().with("""
                search: {zookeeper: {fullnameOverride: search-zk, serviceMonitor: {enabled: true}}}
                stream: {zookeeper: {fullnameOverride: stream-zk, serviceMonitor: {enabled: true}}}
                """));
        JsonObject selector = manifest.at("ServiceMonitor/search-zk", "spec", "selector", "matchLabels")
                .getAsJsonObject();

        assertThat(manifest.objects().entrySet().stream()
                        .filter(object -> object.getKey().startsWith("Service/"))
                        .filter(object -> object.getValue()
                                .getAsJsonObject("metadata")
                                .getAsJsonObject("labels")
                                .entrySet()
                                .containsAll(selector.entrySet()))
                        .map(object -> object.getKey()))
                .containsExactly("Service/search-zk-headless");
    }

    /** If rendered manifests are applied without Helm, old pods still run when the selectors change. */
    @Test
    void aSingleEnsemble_isSelectedByTheLabelsOfItsOldPods() throws Exception {
        Release alone = MYZK.of(ParentChart.in(platform)).with("zookeeper: {fullnameOverride: zk, " + EVERYTHING + "}");

        assertThat(HELM.render(MYZK.with("{fullnameOverride: zk, " + EVERYTHING + "}"))
                        .differencesBesidesClaimSearch(HELM.render(alone)))
                .isNotEmpty()
                .allMatch(
                        difference -> (difference.startsWith("StatefulSet/") && difference.contains(" spec.template."))
                                || difference.contains(" metadata.labels[" + LABEL + "]")
                                || difference.startsWith("NetworkPolicy/zk spec.ingress[1].from[0]"));
        assertThat(selectorsOfStatefulSets(HELM.render(alone))).noneMatch(selector -> selector.contains(LABEL));
    }

    private static List<String> selectorsOfStatefulSets(Manifest manifest) {
        return manifest.objects().keySet().stream()
                .filter(key -> key.startsWith("StatefulSet/"))
                .map(key ->
                        manifest.at(key, "spec", "selector") + " " + manifest.at(key, "spec", "volumeClaimTemplates"))
                .toList();
    }

    @Test
    void immutableFieldsOfStatefulSets_doNotHaveTheLabel() throws Exception {
        assertThat(selectorsOfStatefulSets(HELM.render(umbrella().with(BOTH))))
                .hasSize(4)
                .noneMatch(fixed -> fixed.contains(LABEL));
    }

    private static String selected(Manifest manifest, String service) {
        JsonElement label = manifest.at("Service/" + service, "spec", "selector", LABEL);
        return label == null ? "" : label.getAsString();
    }

    private void rolledOut(Upgrades release, String ensemble, int updated) {
        JsonObject set = release.object("StatefulSet/" + ensemble);
        set.add("status", Yaml.document("{replicas: 3, updatedReplicas: %d}".formatted(updated)));
    }

    /** A Service whose selector has a label that its pods do not have yet leads nowhere. */
    @Test
    void podsGetTheLabelFirst_andSelectorsOnceAllPodsHaveIt() throws Exception {
        Upgrades release = new Upgrades(umbrella());
        String values = """
                search: {zookeeper: {fullnameOverride: search-zk}}
                stream: {zookeeper: {fullnameOverride: stream-zk}}
                """;
        release.upgrade(values, NOW);
        for (String ensemble : List.of("search-zk", "stream-zk")) { // as an older chart leaves it
            release.object("Service/" + ensemble)
                    .getAsJsonObject("spec")
                    .getAsJsonObject("selector")
                    .remove(LABEL);
            release.object("StatefulSet/" + ensemble)
                    .getAsJsonObject("spec")
                    .getAsJsonObject("template")
                    .getAsJsonObject("metadata")
                    .getAsJsonObject("labels")
                    .remove(LABEL);
            rolledOut(release, ensemble, 3);
        }

        Manifest first = release.upgrade(values, NOW);
        assertThat(selected(first, "search-zk")).isEmpty();
        assertThat(selected(first, "search-zk-headless")).isEmpty();
        assertThat(first.at("StatefulSet/search-zk", "spec", "template", "metadata", "labels", LABEL)
                        .getAsString())
                .isEqualTo("search-zk");

        rolledOut(release, "search-zk", 2);
        rolledOut(release, "stream-zk", 3);
        Manifest second = release.upgrade(values, NOW);
        assertThat(selected(second, "search-zk")).isEmpty();
        assertThat(selected(second, "stream-zk")).isEqualTo("stream-zk");

        rolledOut(release, "search-zk", 3);
        rolledOut(release, "stream-zk", 1); // during the next rolling restart
        Manifest third = release.upgrade(values, NOW);
        assertThat(selected(third, "search-zk-headless")).isEqualTo("search-zk");
        assertThat(selected(third, "stream-zk")).isEqualTo("stream-zk");
    }

    @Test
    void aNewEnsembleBesideOneWithoutTheLabel_isRefused() throws Exception {
        Upgrades release = new Upgrades(umbrella());
        release.put(Yaml.document("""
                kind: StatefulSet
                metadata: {name: search-zk}
                spec: {template: {metadata: {labels: {app: zookeeper}}}}
                """).getAsJsonObject(), NOW);
        release.put(
                Yaml.document("{kind: Service, metadata: {name: search-zk}}").getAsJsonObject(), NOW);

        assertThat(release.message("""
                search: {zookeeper: {fullnameOverride: search-zk}}
                stream: {zookeeper: {fullnameOverride: stream-zk}}
                """, NOW))
                .contains(
                        "clients of search-zk would also connect to the new ensemble stream-zk, because not all pods of search-zk"
                                + " have the label arkeeper.io/ensemble yet; first upgrade without stream-zk and with"
                                + " fullnameOverride=search-zk for search-zk, wait until its pods are replaced, then add"
                                + " stream-zk");
    }
}
