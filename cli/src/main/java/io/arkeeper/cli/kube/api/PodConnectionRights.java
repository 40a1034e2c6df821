package io.arkeeper.cli.kube.api;

import java.util.List;
import java.util.Optional;

/**
 * The rights that a connection into a pod needs: {@code pods/exec} and {@code pods/portforward}.
 *
 * <p>Connections are WebSockets, which begin with an HTTP GET, so the API server asks for the verb {@code get}. From
 * Kubernetes 1.35 it asks for {@code create} as well (feature AuthorizePodWebsocketUpgradeCreatePermission).
 */
public final class PodConnectionRights {

    private static final int ASKS_FOR_CREATE = 35; // minor version

    private PodConnectionRights() {}

    /** @param version of the API server, as in {@code v1.36.2} */
    public static List<String> verbs(String version) {
        return KubernetesVersion.minor(version).orElse(ASKS_FOR_CREATE) < ASKS_FOR_CREATE
                ? List.of("get")
                : List.of("get", "create");
    }

    /**
     * The right that the user lacks, if any.
     *
     * @param resource {@code pods/exec} or {@code pods/portforward}
     */
    public static Optional<MissingRight> missing(Cluster cluster, String context, String namespace, String resource) {
        try {
            String version = KubernetesVersion.of(cluster);
            List<String> missing = verbs(version).stream()
                    .filter(verb -> !AccessReview.allows(cluster, namespace, verb, resource))
                    .toList();
            return missing.isEmpty() ? Optional.empty() : Optional.of(right(context, namespace, missing, resource));
        } catch (ClusterFailure e) {
            if (e.kind() == ClusterFailure.Kind.FORBIDDEN) {
                return Optional.empty(); // the user's rights are not known then
            }
            throw e;
        }
    }

    /** Both rights, if the API server refuses a connection and does not say which one is missing. */
    public static MissingRight all(String context, String namespace, String resource) {
        return right(context, namespace, List.of("get", "create"), resource);
    }

    private static MissingRight right(String context, String namespace, List<String> verbs, String resource) {
        return new MissingRight(
                "the user of context '%s'".formatted(context),
                "%s %s".formatted(String.join(" and ", verbs), resource),
                "in namespace " + namespace);
    }
}
