package io.arkeeper.member.kubernetes;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.kubernetes.ApiServer.Reply;
import io.arkeeper.member.kubernetes.ApiServer.Silence;
import io.arkeeper.member.membership.PodReadiness;
import java.io.IOException;
import java.net.InetAddress;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads and sets the {@code Ready} condition of pods with one permission: {@code patch} on {@code pods/status}. */
public record PodStatusClient(ApiServer api, String namespace, InstantSource clock) implements PodReadiness {

    /** An empty patch changes nothing and returns the pod. */
    @Override
    public Optional<Pod> read(String name) throws Failure {
        Reply reply = patch(name, Map.of());
        if (reply.status() == 404) {
            return Optional.empty();
        }
        requireSuccess(reply);
        try {
            Tree pod = Tree.strict(JSON.std.mapFrom(reply.body()));
            Tree status = pod.requiredTree("status");
            return Optional.of(new Pod(
                    name,
                    pod.requiredTree("metadata").requiredText("resourceVersion"),
                    status.trees("podIPs").stream()
                            .flatMap(entry -> entry.text("ip").stream())
                            .map(InetAddress::ofLiteral)
                            .collect(Collectors.toSet()),
                    status.trees("conditions").stream()
                            .anyMatch(condition -> condition.text("type").equals(Optional.of("Ready"))
                                    && condition.text("status").equals(Optional.of("True")))));
        } catch (IOException | RuntimeException e) {
            throw new Failure("Kubernetes' answer is not understood: " + e);
        }
    }

    @Override
    public boolean markNotReady(Pod pod, String message) throws Failure {
        Map<String, String> condition = Map.of(
                "type",
                "Ready",
                "status",
                "False",
                "reason",
                "MemberUnreachable",
                "message",
                message,
                "lastTransitionTime",
                clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        Reply reply = patch(
                pod.name(),
                Map.of(
                        "metadata",
                        Map.of("resourceVersion", pod.version()),
                        "status",
                        Map.of("conditions", List.of(condition))));
        if (reply.status() == 404 || reply.status() == 409) {
            return false;
        }
        requireSuccess(reply);
        return true;
    }

    private Reply patch(String name, Map<String, Object> patch) throws Failure {
        try {
            return api.patch(
                    "/api/v1/namespaces/%s/pods/%s/status".formatted(namespace, name), JSON.std.asString(patch));
        } catch (Silence | IOException e) {
            throw new Failure(e.getMessage());
        }
    }

    private static void requireSuccess(Reply reply) throws Failure {
        if (reply.status() == 401 || reply.status() == 403) {
            throw new Failure(("Kubernetes answers %d: the service account may not patch pods/status of this pod;"
                            + " upgrade the release with rbac.markUnreachable=true to restore its Role")
                    .formatted(reply.status()));
        }
        if (reply.status() != 200) {
            throw new Failure("Kubernetes answers " + reply.status());
        }
    }
}
