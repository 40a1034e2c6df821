package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.api.KubernetesVersion;
import io.arkeeper.cli.kube.preflight.Check.Fail;
import io.arkeeper.cli.kube.preflight.Check.Ok;
import io.arkeeper.cli.kube.preflight.Check.Warn;
import java.util.List;
import java.util.Map;

/** Checks whether the namespace's Pod Security level allows the pods. */
final class PodSecurityCheck {

    private static final String SUBJECT = "pod security";
    private static final String ENFORCED = "pod-security.kubernetes.io/enforce";
    private static final String RULES = "pod-security.kubernetes.io/enforce-version"; // such as v1.30, or latest

    private PodSecurityCheck() {}

    static Check of(Requirements needs, ClusterFacts facts) {
        int cluster = KubernetesVersion.minor(facts.version()).orElse(Integer.MAX_VALUE);
        if (facts.namespaceLabels().isEmpty()) {
            List<String> problems = needs.podSecurity().problems("restricted", cluster);
            return problems.isEmpty()
                    ? new Ok(SUBJECT, "you may not read the namespace; the pods comply with every level")
                    : new Warn(
                            SUBJECT,
                            "you may not read the namespace, so it is unknown which level it enforces; 'restricted' refuses that %s"
                                    .formatted(String.join(", ", problems)));
        }
        Map<String, String> labels = facts.namespaceLabels().get();
        String level = labels.getOrDefault(ENFORCED, "privileged");
        int rules =
                KubernetesVersion.minor(labels.getOrDefault(RULES, "latest")).orElse(cluster);
        List<String> problems = needs.podSecurity().problems(level, rules);
        return problems.isEmpty()
                ? new Ok(SUBJECT, "the namespace enforces '%s', the pods comply".formatted(level))
                : new Fail(
                        SUBJECT,
                        "the namespace enforces '%s', and %s; remove these values"
                                .formatted(level, String.join(", ", problems)));
    }
}
