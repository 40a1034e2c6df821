package io.arkeeper.systemtest.kube.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pod whose log is damaged returns without a command. */
@Tag("cluster")
final class HealingIT {

    private static final Duration DEADLINE = Duration.ofMinutes(4);
    private static final String RELEASE = "myzk";
    private static final String POD = "myzk-zookeeper-1";

    /** Overwrites six bytes of one of the first records. */
    private static final String DAMAGE = "for log in /var/lib/zookeeper/log/version-2/log.*; do"
            + " printf damage | busybox dd of=$log bs=1 seek=110 conv=notrunc; done";

    @Test
    void aPodWithADamagedLogReturnsByItself_andSaysSo() {
        try (Namespace namespace = Cluster.require().namespace("healing")) {
            namespace.install(RELEASE, Namespace.SMALL, "rbac: {events: true}");
            for (String path : List.of("/first", "/second", "/kept")) {
                namespace.zkCli(POD, "create", path, "before");
            }

            namespace.kubectl("exec", POD, "--", "sh", "-c", DAMAGE);
            namespace.deletePods(POD);

            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            await().atMost(DEADLINE).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
                Program.Ended doctor = arkeeper.run("doctor");
                assertThat(doctor.output()).contains("member-repaired", POD + " repaired itself");
                assertThat(doctor.exitCode()).isZero();
            });
            assertThat(namespace.zkCli(POD, "get", "/kept")).contains("before");
            assertThat(namespace.kubectl("get", "events", "--field-selector", "reason=MemberRepaired"))
                    .contains(POD);
            assertThat(arkeeper.run("member", "copies").output()).contains("set-aside");
        }
    }
}
