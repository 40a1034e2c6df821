package io.arkeeper.systemtest.kube.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.Writer;
import java.time.Duration;
import org.awaitility.Awaitility;

/** zkCli in the pod of a {@link Writer}. Its ephemeral znode shows whether it keeps its session. */
record SessionClient(Namespace namespace, String name, String session) {

    static SessionClient connect(Namespace namespace, String name, String servers) {
        shell(
                namespace,
                "cd /tmp; touch %1$s; (tail -f %1$s | zkCli.sh -server %2$s) >>%1$s.out 2>&1 &"
                        .formatted(name, servers));
        return new SessionClient(namespace, name, owner(namespace, name, "create -e /" + name));
    }

    void assertHasItsSession() {
        assertThat(owner(namespace, name, "set /%s again".formatted(name))).isEqualTo(session);
    }

    /** Types a command, and returns the owner of the znode after it. */
    private static String owner(Namespace namespace, String name, String command) {
        shell(namespace, "cd /tmp; : >%1$s.out; echo '%2$s\nstat /%1$s' >>%1$s".formatted(name, command));
        String output = Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> shell(namespace, "cat /tmp/%s.out".formatted(name)), text -> text.contains("numChildren"));
        return output.lines()
                .filter(line -> line.startsWith("ephemeralOwner"))
                .findFirst()
                .orElseThrow();
    }

    private static String shell(Namespace namespace, String script) {
        return namespace.kubectl("exec", "writer", "--", "sh", "-c", script);
    }
}
