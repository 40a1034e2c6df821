package io.arkeeper.cli.testing;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.testing.StandInServer.Reply;
import io.arkeeper.cli.testing.StandInServer.Request;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.jr.ob.JSON;

/**
 * The objects behind a {@link StandInServer}, with an API server's rules for names, uids, resource versions, selectors
 * and pages. Its user may do everything. {@link StandInControllers} act at once after each change.
 */
public final class StandInCluster {

    private static final Map<String, List<String>> KINDS = Map.of(
            "v1", List.of("Pod", "Service", "ConfigMap", "Secret", "ServiceAccount", "PersistentVolumeClaim"),
            "apps/v1", List.of("StatefulSet"),
            "policy/v1", List.of("PodDisruptionBudget"),
            "networking.k8s.io/v1", List.of("NetworkPolicy"),
            "discovery.k8s.io/v1", List.of("EndpointSlice"),
            "rbac.authorization.k8s.io/v1", List.of("Role", "RoleBinding"));
    private static final Pattern LIST = Pattern.compile("(/api/v1|/apis/[^/]+/[^/]+)(/namespaces/[^/]+)?/([^/]+)");

    private final SortedMap<String, Tree> objects = new TreeMap<>();
    private final List<String> removed = new ArrayList<>();
    private final StandInMembers members = new StandInMembers(this);
    private Optional<LargeCluster> others = Optional.empty();
    private int version;

    /** With the namespace {@code prod}, five nodes, DNS and a default storage class. */
    public StandInCluster() {
        put("/api/v1/namespaces/prod", "{}");
        put("/api/v1/namespaces/kube-system/services/kube-dns", "{}");
        put("/apis/storage.k8s.io/v1/storageclasses/standard", """
                metadata: {annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
                allowVolumeExpansion: true
                """);
        IntStream.range(0, 5).forEach(number -> node(number, "True"));
    }

    /** Adds pods and nodes that nothing changes. */
    public StandInCluster with(LargeCluster large) {
        others = Optional.of(large);
        return this;
    }

    public synchronized StandInCluster copy() {
        StandInCluster copy = new StandInCluster();
        copy.objects.putAll(objects);
        copy.others = others;
        copy.version = version;
        copy.members.continueFrom(members);
        return copy;
    }

    /** @param ready the status of its condition */
    public synchronized void node(int number, String ready) {
        put("/api/v1/nodes/node" + number, """
                metadata: {labels: {kubernetes.io/hostname: node%d}}
                status:
                  conditions: [{type: Ready, status: "%s", lastTransitionTime: "2026-11-23T11:00:00Z"}]
                  allocatable: {cpu: "8", memory: 32Gi}
                """.formatted(number, ready));
    }

    /** Creates an object, or merges fields into it. */
    public synchronized void put(String path, String yaml) {
        merge(
                path,
                Tree.of(path, new Load(LoadSettings.builder().build()).loadFromString(yaml))
                        .asMap());
        new StandInControllers(this).reconcile();
    }

    public synchronized Optional<Tree> get(String path) {
        return Optional.ofNullable(objects.get(path));
    }

    /** By their paths. */
    public synchronized SortedMap<String, Tree> below(String path) {
        return new TreeMap<>(objects.subMap(path + "/", path + "0"));
    }

    /** The names of all pods and claims that were deleted, each as often as it was. */
    public synchronized List<String> removed() {
        return removed.stream().sorted().toList();
    }

    public StandInMembers members() {
        return members;
    }

    synchronized Tree merge(String path, Map<String, ?> fields) {
        Tree merged = merged(path, fields, false);
        objects.put(path, merged);
        return merged;
    }

    synchronized void remove(String path) {
        if (objects.remove(path) != null && path.matches(".*/(pods|persistentvolumeclaims)/.*")) {
            removed.add(name(path));
        }
    }

    Reply answer(Request request) {
        if (request.method().equals("GET")) {
            return read(request);
        }
        synchronized (this) {
            Reply reply = change(request, parse(request.body()));
            new StandInControllers(this).reconcile();
            return reply;
        }
    }

    private Reply read(Request request) {
        String path = request.path();
        Matcher list = LIST.matcher(path);
        if (path.equals("/openapi/v2")) {
            return new Reply(200, ""); // a protocol buffer without schemas
        }
        return list.matches()
                ? page(request, list)
                : discovery(path)
                        .or(() -> get(path).map(Tree::asMap))
                        .map(found -> Reply.of(200, found))
                        .orElseGet(() -> missing(path));
    }

    private static Optional<Map<String, Object>> discovery(String path) {
        String group = path.replaceFirst("^/apis?/", "");
        return Optional.ofNullable(
                switch (path) {
                    case "/version" -> Map.of("major", "1", "minor", "34", "gitVersion", "v1.34.0");
                    case "/api" -> Map.of("versions", List.of("v1"));
                    case "/apis" ->
                        Map.of(
                                "groups",
                                KINDS.keySet().stream()
                                        .filter(each -> each.contains("/"))
                                        .map(each -> Map.of(
                                                "name",
                                                each.replace("/v1", ""),
                                                "versions",
                                                List.of(Map.of("groupVersion", each, "version", "v1"))))
                                        .toList());
                    default ->
                        !KINDS.containsKey(group)
                                ? null
                                : Map.of(
                                        "groupVersion",
                                        group,
                                        "resources",
                                        KINDS.get(group).stream()
                                                .map(kind ->
                                                        Map.of("name", plural(kind), "kind", kind, "namespaced", true))
                                                .toList());
                });
    }

    private static String plural(String kind) {
        return ApiResource.of(Tree.of(kind, Map.of("apiVersion", "v1", "kind", kind)))
                .plural();
    }

    /** The token of a page is the number of objects before it. */
    private Reply page(Request request, Matcher list) {
        String everywhere = list.group(1) + "(/namespaces/[^/]+)?/" + list.group(3) + "/[^/]+";
        List<String> fields = terms(request, "fieldSelector");
        List<String> labels = terms(request, "labelSelector");
        List<Supplier<String>> items = new ArrayList<>();
        below(list.group(2) == null ? list.group(1) : request.path()).forEach((path, object) -> {
            if (path.matches(everywhere)
                    && fields.stream().allMatch(term -> holds(term, key -> field(object, key)))
                    && labels.stream()
                            .allMatch(
                                    term -> holds(term, object.tree("metadata").tree("labels")::text))) {
                items.add(() -> JsonText.of(object.asMap()));
            }
        });
        others.filter(_ -> labels.isEmpty()).ifPresent(large -> items.addAll(large.list(request.path(), fields)));
        int from =
                request.query("continue").stream().mapToInt(Integer::parseInt).sum();
        int to = request.query("limit").stream()
                .mapToInt(limit -> Math.min(items.size(), from + Integer.parseInt(limit)))
                .findFirst()
                .orElse(items.size());
        String kind = KINDS.values().stream()
                .flatMap(List::stream)
                .filter(each -> plural(each).equals(list.group(3)))
                .findFirst()
                .orElse("");
        return new Reply(
                200,
                "{\"kind\":\"%sList\",\"apiVersion\":\"%s\",\"metadata\":%s,\"items\":[%s]}"
                        .formatted(
                                kind,
                                list.group(1).replaceFirst("^/apis?/", ""),
                                JsonText.of(
                                        to == items.size()
                                                ? Map.of()
                                                : Map.of(
                                                        "continue",
                                                        Integer.toString(to),
                                                        "remainingItemCount",
                                                        items.size() - to)),
                                items.subList(from, to).stream()
                                        .map(Supplier::get)
                                        .collect(Collectors.joining(","))));
    }

    private static List<String> terms(Request request, String selector) {
        return request.query(selector).stream()
                .flatMap(terms -> Stream.of(terms.split(",(?![^(]*\\))")))
                .filter(term -> !term.isEmpty())
                .toList();
    }

    private static boolean holds(String term, Function<String, Optional<String>> values) {
        String[] parts = term.split("!?=| (not)?in ", 2);
        boolean matches = values.apply(parts[0])
                .filter(value ->
                        parts.length == 1 || List.of(parts[1].split("[(),]")).contains(value))
                .isPresent();
        return matches != (term.contains("!=") || term.contains(" notin "));
    }

    private static Optional<String> field(Tree object, String key) {
        String[] names = key.split("[.]", 2);
        return object.tree(names[0]).text(names[1]);
    }

    private Reply change(Request request, Tree body) {
        String path = request.path();
        if (path.endsWith("reviews")) {
            List<String> all = List.of("*");
            return Reply.of(
                    201,
                    Map.of(
                            "status",
                            Map.of(
                                    "allowed",
                                    true,
                                    "resourceRules",
                                    List.of(Map.of("verbs", all, "apiGroups", all, "resources", all)))));
        }
        if (path.endsWith("/eviction")) {
            return delete(path.replace("/eviction", ""), body.tree("deleteOptions"));
        }
        if (request.method().equals("DELETE")) {
            return delete(path, body);
        }
        boolean creates = request.method().equals("POST");
        String at = creates ? path + "/" + body.tree("metadata").requiredText("name") : path;
        if (creates == objects.containsKey(at)) {
            return creates ? Reply.failure(409, "AlreadyExists", name(at) + " already exists") : missing(at);
        }
        if (!creates && !isCurrent(at, body.tree("metadata"))) {
            return Reply.failure(409, "Conflict", "the object has been modified");
        }
        Map<String, Object> fields = body.asMap();
        if (request.isOfHelm() && path.contains("/secrets")) {
            Map<String, Object> metadata = body.tree("metadata").asMap();
            metadata.put("managedFields", List.of(Map.of("manager", "java", "operation", "Update")));
            fields.put("metadata", metadata);
        }
        Tree changed = merged(
                at, fields, request.headers().getOrDefault("content-type", "").contains("strategic"));
        if (request.query("dryRun").isEmpty()) {
            objects.put(at, changed);
        }
        return Reply.of(creates ? 201 : 200, changed.asMap());
    }

    private Reply delete(String path, Tree options) {
        Tree object = objects.get(path);
        if (object == null) {
            return missing(path);
        }
        if (!isCurrent(path, options.tree("preconditions"))) {
            return Reply.failure(409, "Conflict", "Precondition failed");
        }
        new StandInControllers(this).delete(path, options);
        return Reply.of(200, object.asMap());
    }

    private boolean isCurrent(String path, Tree given) {
        Tree metadata = objects.get(path).tree("metadata");
        return Stream.of("uid", "resourceVersion")
                .allMatch(key ->
                        given.text(key).orElse("").isEmpty() || given.text(key).equals(metadata.text(key)));
    }

    private Tree merged(String path, Map<String, ?> fields, boolean isStrategic) {
        Tree old = get(path).orElseGet(() -> Tree.of(path, Map.of()));
        Tree merged = Tree.of(path, merged(old.asMap(), fields, isStrategic));
        boolean hasNewSpec =
                !merged.tree("spec").asMap().equals(old.tree("spec").asMap());
        Map<String, Object> metadata = merged.tree("metadata").asMap();
        metadata.put("name", name(path));
        if (path.matches(".*/namespaces/[^/]+/.+")) {
            metadata.put("namespace", path.replaceFirst(".*/namespaces/([^/]+)/.+", "$1"));
        }
        metadata.put("resourceVersion", Integer.toString(++version));
        metadata.put("generation", old.tree("metadata").number("generation", 0) + (hasNewSpec ? 1 : 0));
        metadata.putIfAbsent("uid", "uid-" + version);
        metadata.putIfAbsent("creationTimestamp", "2026-11-23T10:00:00Z");
        Map<String, Object> object = merged.asMap();
        object.put("metadata", metadata);
        KINDS.forEach((group, kinds) -> kinds.stream()
                .filter(kind -> path.endsWith("/" + plural(kind) + "/" + name(path)))
                .forEach(kind -> object.putAll(Map.of("apiVersion", group, "kind", kind))));
        return Tree.of(path, object);
    }

    /** A JSON merge patch. A strategic one, which Helm sends, also merges lists of named items. */
    private static Object merged(Object old, Object patch, boolean isStrategic) {
        if (patch instanceof Map<?, ?> fields) {
            Map<Object, Object> merged = new LinkedHashMap<>(old instanceof Map<?, ?> map ? map : Map.of());
            fields.forEach((key, value) -> merged.compute(
                    key,
                    (_, was) ->
                            value == null || key.toString().startsWith("$") ? null : merged(was, value, isStrategic)));
            return merged;
        }
        if (isStrategic
                && old instanceof List<?> items
                && patch instanceof List<?> changes
                && changes.stream().allMatch(item -> item instanceof Map<?, ?> map && map.containsKey("name"))) {
            Map<Object, Object> byName = new LinkedHashMap<>();
            Stream.concat(items.stream(), changes.stream())
                    .map(item -> (Map<?, ?>) item)
                    .forEach(item -> byName.compute(
                            item.get("name"), (_, was) -> item.containsKey("$patch") ? null : merged(was, item, true)));
            return List.copyOf(byName.values());
        }
        return patch;
    }

    private static Reply missing(String path) {
        return Reply.failure(404, "NotFound", name(path) + " not found");
    }

    static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static Tree parse(String json) {
        return Tree.of("body", json.isBlank() ? Map.of() : JSON.std.mapFrom(json));
    }
}
