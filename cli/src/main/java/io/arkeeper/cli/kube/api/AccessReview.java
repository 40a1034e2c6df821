package io.arkeeper.cli.kube.api;

import io.arkeeper.core.json.Tree;
import java.util.LinkedHashMap;
import java.util.Map;

/** Asks the API server whether the user has a right. */
public final class AccessReview {

    private static final String GROUP = "authorization.k8s.io/v1";
    private static final String PATH = "/apis/" + GROUP + "/selfsubjectaccessreviews";

    private AccessReview() {}

    /** @param resource as in {@code statefulsets.apps} or {@code pods/exec} */
    public static boolean allows(Cluster cluster, String namespace, String verb, String resource) {
        String[] groups = resource.split("\\.", 2);
        String[] parts = groups[0].split("/", 2);
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("namespace", namespace);
        attributes.put("verb", verb);
        attributes.put("resource", parts[0]);
        if (parts.length > 1) {
            attributes.put("subresource", parts[1]);
        }
        if (groups.length > 1) {
            attributes.put("group", groups[1]);
        }
        Tree answer = cluster.post(
                PATH,
                Map.of(
                        "apiVersion",
                        GROUP,
                        "kind",
                        "SelfSubjectAccessReview",
                        "spec",
                        Map.of("resourceAttributes", attributes)));
        return answer.tree("status").isTrue("allowed");
    }
}
