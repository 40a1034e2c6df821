package io.arkeeper.systemtest.kube.chart;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The member has a JMX port, which a second JVM in its pod could not open again. */
@Tag("cluster")
final class JvmOptionsIT {

    private static final String RELEASE = "jmx";
    private static final String POD = RELEASE + "-zookeeper-0";
    private static final String OPTIONS = """
            servers: 1
            extraEnv:
              - name: JDK_JAVA_OPTIONS
                value: >-
                  -Dcom.sun.management.jmxremote.port=9999 -Dcom.sun.management.jmxremote.host=127.0.0.1
                  -Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false
              - {name: JAVA_TOOL_OPTIONS, value: -Duser.language=en}
              - {name: _JAVA_OPTIONS, value: -Duser.country=US}
            """;

    @Test
    void programsInAMembersPod_startWithoutItsOptions() {
        Cluster cluster = Cluster.require();
        try (Namespace namespace = cluster.namespace("jmx")) {
            namespace.install(RELEASE, SMALL, OPTIONS);
            String in = namespace.name();

            List<Program.Ended> ended = List.of(
                    Arkeeper.runTyping("", "zk", RELEASE, "-n", in, "--", "ls", "/"),
                    new Arkeeper(namespace, RELEASE).run("drill", "--load", "--for", "1"),
                    cluster.tryKubectl("-n", in, "exec", POD, "--", "zkCli.sh", "ls", "/"),
                    cluster.tryKubectl("-n", in, "exec", POD, "--", "zkJava.sh", "io.arkeeper.member.Main", "check"));

            assertSoftly(softly -> ended.forEach(program -> {
                softly.assertThat(program.exitCode()).as(program.output()).isZero();
                softly.assertThat(program.output()).doesNotContain("Picked up");
            }));
            namespace.test(RELEASE);
        }
    }
}
