package io.arkeeper.cli.kube.api;

import io.arkeeper.core.json.Tree;
import java.util.Locale;

/**
 * The API resource of a kind of object.
 *
 * @param group empty for the core group
 * @param plural the name of the kind in paths and rights
 */
public record ApiResource(String group, String version, String plural) {

    /** The resource of a rendered object. */
    public static ApiResource of(Tree object) {
        String[] parts = object.requiredText("apiVersion").split("/", 2);
        String plural = plural(object.requiredText("kind").toLowerCase(Locale.ROOT));
        return parts.length == 1 ? new ApiResource("", parts[0], plural) : new ApiResource(parts[0], parts[1], plural);
    }

    /** As Kubernetes forms it for all kinds that charts render. */
    private static String plural(String kind) {
        if (kind.endsWith("y")) {
            return kind.substring(0, kind.length() - 1) + "ies";
        }
        return kind.endsWith("s") ? kind + "es" : kind + "s";
    }

    /** The path of one object. */
    public String path(String namespace, String name) {
        return path(namespace) + "/" + name;
    }

    /** The path of the objects in a namespace. */
    public String path(String namespace) {
        return "%s/namespaces/%s/%s".formatted(root(), namespace, plural);
    }

    /** The path of the objects in all namespaces. */
    public String path() {
        return root() + "/" + plural;
    }

    private String root() {
        return group.isEmpty() ? "/api/" + version : "/apis/%s/%s".formatted(group, version);
    }

    /** As rights name it, e.g. {@code statefulsets.apps}. */
    public String right() {
        return group.isEmpty() ? plural : plural + "." + group;
    }

    /** Whether the kind is part of Kubernetes, and not of a CustomResourceDefinition. */
    public boolean isBuiltIn() {
        return !group.contains(".") || group.endsWith(".k8s.io");
    }
}
