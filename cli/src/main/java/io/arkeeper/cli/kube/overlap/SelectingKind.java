package io.arkeeper.cli.kube.overlap;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.core.json.Tree;
import java.util.Map;

/** The kinds of objects that select pods, or Services, by their labels. */
@SuppressWarnings("ImmutableEnumChecker") // ApiResource is a record of texts
enum SelectingKind {
    SERVICE("v1", "Service", "selector", Effect.ROUTES),
    BUDGET("policy/v1", "PodDisruptionBudget", "selector", Effect.COUNTS),
    NETWORK_POLICY("networking.k8s.io/v1", "NetworkPolicy", "podSelector", Effect.FILTERS),
    STATEFUL_SET("apps/v1", "StatefulSet", "selector", Effect.CONTROLS),
    DEPLOYMENT("apps/v1", "Deployment", "selector", Effect.CONTROLS),
    DAEMON_SET("apps/v1", "DaemonSet", "selector", Effect.CONTROLS),
    REPLICA_SET("apps/v1", "ReplicaSet", "selector", Effect.CONTROLS),
    REPLICATION_CONTROLLER("v1", "ReplicationController", "selector", Effect.CONTROLS),
    JOB("batch/v1", "Job", "selector", Effect.CONTROLS),
    POD_MONITOR("monitoring.coreos.com/v1", "PodMonitor", "selector", Effect.SCRAPES),
    SERVICE_MONITOR("monitoring.coreos.com/v1", "ServiceMonitor", "selector", Effect.SCRAPES),
    CILIUM_POLICY("cilium.io/v2", "CiliumNetworkPolicy", "endpointSelector", Effect.FILTERS),
    MESH_POLICY("security.istio.io/v1beta1", "AuthorizationPolicy", "selector", Effect.FILTERS),
    MESH_AUTHENTICATION("security.istio.io/v1beta1", "PeerAuthentication", "selector", Effect.FILTERS);

    /** What an object does with what it selects. */
    enum Effect {
        ROUTES,
        COUNTS,
        FILTERS,
        CONTROLS,
        SCRAPES
    }

    final String kind;
    final String field;
    final Effect effect;
    final ApiResource resource;

    /** @param field of {@code spec}, with the selector */
    SelectingKind(String apiVersion, String kind, String field, Effect effect) {
        this.kind = kind;
        this.field = field;
        this.effect = effect;
        this.resource = ApiResource.of(Tree.of(kind, Map.of("apiVersion", apiVersion, "kind", kind)));
    }

    /** Whether its selector is a plain mapping of labels, which selects nothing if it is empty. */
    boolean selectsByMapping() {
        return this == SERVICE || this == REPLICATION_CONTROLLER;
    }
}
