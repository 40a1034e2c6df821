package io.arkeeper.systemtest.harness;

import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.StateHome;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.ZooKeeper;

/**
 * A user's shell with the command {@code arkeeper}, and the local ensemble that it starts.
 *
 * @param member the member's distribution
 */
public record LocalShell(Path directory, Path member) implements AutoCloseable {
    public static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final String PROLOGUE = """
            set -e
            dist=$CHART/../../cli/target/dist
            arkeeper() {
                arkeeper_with_input "$@" <<<"${ANSWER:-y}"
            }
            arkeeper_with_input() {
                "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED \\
                    -Dcom.marcnuri.jkube-helm.skipRemoteJar=true "-Darkeeper.chart=$CHART" "-Darkeeper.member=$MEMBER" \\
                    "-Darkeeper.helm=$(echo "$dist"/native/*.so)" -cp "$dist/lib/*" io.arkeeper.cli.Main "$@"
            }
            """;

    /** With members that start quickly. */
    public LocalShell(Path directory) {
        this(directory, QuickMember.DISTRIBUTION.home());
    }

    /** Each question is answered with {@code $ANSWER}, or yes. */
    public Process begin(String script) throws IOException {
        return shell(script).builder().start();
    }

    private Tool shell(String script) {
        return Tool.of("bash", "-c", PROLOGUE + script)
                .in(directory)
                .with(Map.of(
                        "JAVA", System.getProperty("java.home") + "/bin/java",
                        "CHART", Checkout.chart().toString(),
                        "MEMBER", member.toString(),
                        "XDG_STATE_HOME", directory.toString(),
                        "KUBECONFIG", directory.resolve("no-kubeconfig").toString())); // nor ~/.kube/config
    }

    /** Returns the output, and fails unless the script succeeds. */
    public String run(String script) throws IOException {
        return run(0, script);
    }

    public String run(int exitCode, String script) throws IOException {
        Tool.Result result = shell(script).within(Duration.ofHours(1)).run(); // the test's own timeout interrupts it
        System.out.printf("$ %s%n%s", script, result.output());
        if (result.exitCode() != exitCode) {
            String errors =
                    shell("grep -asm 20 ' ERROR ' arkeeper/*/logs/*.log").run().output(); // close deletes the logs
            throw new AssertionError(
                    "%s%nended with %d:%n%s%s".formatted(script, result.exitCode(), result.output(), errors));
        }
        return result.output();
    }

    /** Starts a small ensemble that archives to the folder {@code backup}, unless the options say otherwise. */
    public void up(String options) throws IOException {
        run("arkeeper up -d --timeout 300 --set heap=128M,backup.target=file://$PWD/backup " + options);
    }

    public Instance instance() {
        return Instance.read(instanceDirectory().instanceFile()).orElseThrow();
    }

    public InstanceDirectory instanceDirectory() {
        return instanceDirectory("myzk");
    }

    public InstanceDirectory instanceDirectory(String name) {
        return new StateHome(directory.resolve("arkeeper")).of(name);
    }

    /** Of the members that answer. */
    public List<MemberReport> members() {
        return instance().pods().stream()
                .flatMap(pod -> MemberReports.ask(pod.address(), 8080, Duration.ofSeconds(2)).stream())
                .toList();
    }

    public Optional<MemberReport> leader() {
        return members().stream()
                .filter(report -> report.ready() && report.role() == ServerRole.LEADER)
                .findFirst();
    }

    public static void kill(MemberReport member) {
        member.pid().flatMap(ProcessHandle::of).ifPresent(ProcessHandle::destroyForcibly);
    }

    public ZooKeeper connect() throws IOException {
        return new ZooKeeper(instance().connectString(), 40_000, _ -> {});
    }

    @Override
    public void close() throws IOException {
        run("arkeeper down --delete-data --yes");
    }
}
