package io.arkeeper.systemtest.kube.kubeconfig;

import io.arkeeper.testing.Tool;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One way to reach a cluster, for {@link KubeconfigsIT}. Each setting returns a copy.
 *
 * @param kubeconfig the text of {@code ~/.kube/config}
 * @param before the command that starts each program, if there is one
 * @param refusal what the command says instead of getting through
 */
record KubeconfigRow(
        String name,
        String kubeconfig,
        Map<String, String> environment,
        List<String> options,
        List<String> before,
        Optional<String> refusal,
        boolean kubectlGetsThrough) {

    /** From the fields of the cluster and of the user, in YAML's flow style. The context is {@code good}. */
    static KubeconfigRow row(String name, String cluster, String user) {
        String kubeconfig = """
                clusters: [{name: c, cluster: {%s}}]
                users: [{name: u, user: {%s}}]
                contexts: [{name: good, context: {cluster: c, user: u}}]
                current-context: good
                """.formatted(cluster, user);
        return new KubeconfigRow(name, kubeconfig, Map.of(), List.of(), List.of(), Optional.empty(), true);
    }

    KubeconfigRow replacing(String text, String other) {
        return new KubeconfigRow(
                name, kubeconfig.replace(text, other), environment, options, before, refusal, kubectlGetsThrough);
    }

    KubeconfigRow with(String variable, Object value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(variable, value.toString());
        return new KubeconfigRow(name, kubeconfig, more, options, before, refusal, kubectlGetsThrough);
    }

    KubeconfigRow withOptions(String... given) {
        return new KubeconfigRow(name, kubeconfig, environment, List.of(given), before, refusal, kubectlGetsThrough);
    }

    /** On a machine whose {@code /etc/ssl/certs} is this folder. */
    KubeconfigRow withMachineCas(Path folder) {
        List<String> mount = List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-ec",
                "mount --bind \"$0\" /etc/ssl/certs; exec \"$@\"",
                folder.toString());
        return new KubeconfigRow(name, kubeconfig, environment, options, mount, refusal, kubectlGetsThrough);
    }

    KubeconfigRow refusedByTheCommand(String sentence) {
        return new KubeconfigRow(name, kubeconfig, environment, options, before, Optional.of(sentence), true);
    }

    KubeconfigRow refusedByBoth(String sentence) {
        return new KubeconfigRow(name, kubeconfig, environment, options, before, Optional.of(sentence), false);
    }

    Tool.Result run(Path home, List<String> command) {
        return Tool.of(Stream.of(before, command, options).flatMap(List::stream).toList())
                .without(variable -> variable.matches("(?i)KUBECONFIG|SSL_CERT_.*|.*_proxy"))
                .with(Map.of("HOME", home.toString()))
                .with(environment)
                .run();
    }
}
