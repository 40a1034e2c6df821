package io.arkeeper.systemtest.kube.security;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.ServiceAccountLogin;
import io.arkeeper.systemtest.kube.security.PermissionsPage.Permission;
import io.arkeeper.systemtest.kube.security.PermissionsPage.Row;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** A service account for each row of the table of RBAC, with exactly the permissions of that row. */
final class DocumentedUsers implements AutoCloseable {

    private final Namespace namespace;
    private final Map<Row, ServiceAccountLogin> logins = new HashMap<>();

    /** @param listeners the addresses on which the command's process was seen to listen */
    record Ended(int exitCode, String output, Set<InetSocketAddress> listeners) {}

    DocumentedUsers(Namespace namespace) {
        this.namespace = namespace;
        namespace.cluster().apply(namespace.name(), PermissionsPage.OBSERVER.yaml());
        namespace.cluster().apply(namespace.name(), PermissionsPage.ADMINISTRATOR.yaml());
    }

    /**
     * Runs the command for the release myzk.
     *
     * @param user the command whose row gives the permissions
     * @param toEnd waits for the end of the process, or causes it
     */
    Ended run(String user, List<String> words, Function<RunningProgram, Program.Ended> toEnd) {
        return logins.computeIfAbsent(PermissionsPage.rowOf(user), this::create).run(kubeconfig -> {
            List<String> line = new ArrayList<>(words);
            line.addAll(
                    line.contains("--") ? line.indexOf("--") : line.size(),
                    List.of("-n", namespace.name(), "--kubeconfig", kubeconfig));
            try (RunningProgram program = RunningProgram.of(Arkeeper.command(line.toArray(String[]::new)))) {
                ListenerMonitor listeners = new ListenerMonitor(program.handle());
                Program.Ended ended = toEnd.apply(program);
                Arkeeper.print("exit code", words.toArray(String[]::new), ended);
                return new Ended(ended.exitCode(), ended.output(), listeners.seen());
            }
        });
    }

    private ServiceAccountLogin create(Row row) {
        String account = namespace.name() + "-" + logins.size();
        namespace.kubectl("create", "serviceaccount", account);
        String yaml = String.join(
                "---\n",
                binding("Role", account + "-role", row.role().name(), account),
                role("Role", account, row.inNamespace()),
                binding("Role", account, account, account),
                role("ClusterRole", account, row.inCluster()),
                binding("ClusterRole", account, account, account));
        namespace.cluster().apply(namespace.name(), yaml);
        return ServiceAccountLogin.of(namespace, account);
    }

    private String role(String kind, String name, Set<Permission> permissions) {
        return """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: %s
                metadata: {name: %s, labels: {test: %s}}
                rules: %s
                """.formatted(
                        kind,
                        name,
                        namespace.name(),
                        permissions.stream().map(Permission::rule).toList());
    }

    private String binding(String kind, String name, String role, String account) {
        return """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: %1$sBinding
                metadata: {name: %2$s, labels: {test: %5$s}}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: %1$s, name: %3$s}
                subjects: [{kind: ServiceAccount, name: %4$s, namespace: %5$s}]
                """.formatted(kind, name, role, account, namespace.name());
    }

    @Override
    public void close() {
        namespace.cluster().kubectl("delete", "clusterrolebindings,clusterroles", "-l", "test=" + namespace.name());
    }
}
