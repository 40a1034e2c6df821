package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.StateHome;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/** The commands as the README shows them, with the real chart and the members that were built before this module. */
final class RealMembersIT {

    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final Path MEMBER =
            Path.of("..", "member", "target", "dist").toAbsolutePath().normalize();

    @TempDir
    private Path state;

    private Run run(String... arguments) {
        return Run.of(Run.context(state, CHART, MEMBER, ""), arguments);
    }

    @BeforeAll
    static void theMemberMustHaveBeenBuilt() throws IOException {
        assertThat(new MemberDistribution(MEMBER).isBuilt())
                .as("build the member first: mvn -pl member-tools -am package")
                .isTrue();
        MemberTraining.train(new MemberDistribution(MEMBER));
    }

    @AfterEach
    void stop() {
        run("down", "real");
    }

    @Test
    void upStatusDrillDown() throws IOException {
        Run up = run("up", "real", "--detach", "--set", "heap=64M");
        assertThat(up.err()).isEmpty();
        assertThat(up.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(up.out()).contains("3 of 3 voters serve, so the ensemble can lose one.");

        Run status = run("status", "real", "-o", "json");
        assertThat(status.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(JSON.std.mapFrom(status.out()))
                .containsEntry("voters", 3)
                .containsEntry("serving", 3)
                .containsEntry("disruptionsAllowed", 1);

        Run drill = run("drill", "real");
        assertThat(drill.err()).as("%s", drill.out()).isEmpty();
        assertThat(drill.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(drill.out())
                .containsSubsequence(
                        "leads in epoch 1",
                        "foo = bar through",
                        "read it through",
                        "stopped the leader",
                        "leads in epoch 2",
                        "is back",
                        "writes were acknowledged; the longest gap was",
                        "deleted all members",
                        "all members are back and serve",
                        "foo again: bar",
                        "acknowledged writes are there",
                        "Nothing was lost.");

        Run load = run("drill", "real", "--load", "--for", "2");
        assertThat(load.err()).isEmpty();
        assertThat(load.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(load.out()).containsSubsequence("a client writes below", "acknowledged writes are there");
        assertThat(run("zk", "real", "--", "ls", "-R", "/arkeeper-drill").out().lines())
                .as("what the drills have left behind")
                .hasSize(3)
                .anySatisfy(path -> assertThat(path).endsWith("/foo"));

        assertThat(run("down", "real").out()).startsWith("real has stopped");
    }

    @Test
    void withTheControlToken_commandsAndTheirProgramsReadIt() {
        Run up = run("up", "real", "--detach", "--set", "heap=64M,servers=1,auth.controlToken=true");
        assertThat(up.exitCode()).as(up.toString()).isZero();
        String address = new StateHome(state)
                .instance("real")
                .orElseThrow()
                .pods()
                .getFirst()
                .address();
        String file = state.resolve("app.jsonl").toString();

        assertThat(HttpGet.from(address, 8081, "/threads", Duration.ofSeconds(30))
                        .status())
                .isEqualTo(403);
        for (String line : List.of(
                "zk real -- create /app kept",
                "top real",
                "export real /app --file " + file,
                "import " + file + " real --to /copy --yes")) {
            Run run = run(line.split(" "));
            assertThat(run.exitCode()).as("%s: %s", line, run).isZero();
        }
        assertThat(run("zk", "real", "--", "get", "/copy").out()).isEqualTo("kept\n");
    }

    @Test
    @Tag("long")
    void withTlsAndUsers_upSaysHowToConnect_andADrillLogsIn() throws Exception {
        Path users = Files.writeString(state.resolve("users.env"), "# of the=shop\n0815=correct horse: \"battery\"\n");
        Run up = run(
                "up",
                "real",
                "--detach",
                "--users",
                users.toString(),
                "--set",
                "heap=64M,servers=1,tls.enabled=true,tls.extraNames={zk.example},auth.required=true");
        assertThat(up.err()).isEmpty();
        Path client = state.resolve("real/client");
        String address = new StateHome(state)
                .instance("real")
                .orElseThrow()
                .pods()
                .getFirst()
                .address();
        assertThat(up.out())
                .contains(
                        "connect  %s:2281\n".formatted(address),
                        "zkCli.sh -client-configuration %s -server %s:2281\n"
                                .formatted(client.resolve("client.properties"), address),
                        client.resolve("tls.crt").toString(),
                        client.resolve("tls.key").toString(),
                        client.resolve("ca.crt").toString());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(client.resolve("tls.key"))))
                .isEqualTo("rw-------");
        assertThat(names(address)).contains(address, "zk.example");

        Run drill = run("drill", "real");
        assertThat(drill.err()).isEmpty();
        assertThat(drill.out()).contains("Nothing was lost.");
    }

    @Test
    @Tag("long")
    void whereAnApplicationIsTheOnlyLogin_aDrillWritesBelowItsPath() throws IOException {
        Path users = Files.writeString(state.resolve("users.env"), "solr=correct horse battery\n");
        String values = "heap=64M,servers=1,auth.required=true,applications.solr.path=/apps/solr";
        assertThat(run("up", "real", "--detach", "--users", users.toString(), "--set", values)
                        .err())
                .isEmpty();

        Run drill = run("drill", "real");

        assertThat(drill.err()).isEmpty();
        assertThat(drill.out()).contains("Nothing was lost.");
        assertThat(run("zk", "real", "--", "ls", "/apps/solr").out()).contains("[arkeeper-drill]");
    }

    /** The names in the certificate that a member shows at its TLS port. */
    private static List<Object> names(String address) throws Exception {
        List<Object> names = new ArrayList<>();
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, new TrustManager[] {new Shown(names)}, null);
        try (Socket socket = trusting.getSocketFactory().createSocket(address, 2281)) {
            ((SSLSocket) socket).startHandshake();
        }
        return names;
    }

    private record Shown(List<Object> names) implements X509TrustManager {

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            chain[0].getSubjectAlternativeNames().forEach(name -> names.add(name.get(1)));
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    @Test
    void zkIsTheSuperuserOfMembersThatRunHere() {
        run("up", "real", "--detach", "--set", "heap=64M,servers=1");

        Run made = run("zk", "real", "--", "create", "/by-super", "two words");
        assertThat(made).isEqualTo(new Run(ExitCode.OK, "", "Created /by-super\n"));
        Run typed = Run.of(
                Run.context(state, CHART, MEMBER, "get /by-super\nwhoami\nget /none\nsetAcl / world:anyone:r"),
                "zk",
                "real",
                "--member",
                "0");
        assertThat(typed.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(typed.out()).contains("two words\n", "super: super:" + System.getProperty("user.name"));
        assertThat(typed.err()).isEqualTo("Node does not exist: /none\n");
        assertThat(run("zk", "real", "--", "create", "/closed").exitCode())
                .as("the ACL of / is nothing to the superuser")
                .isEqualTo(ExitCode.OK);
        assertThat(run("zk", "real", "--", "delete", "/none").exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        run("zk", "real", "--", "create", "/配置", "值 é");
        assertThat(run("zk", "real", "--", "get", "/配置").out()).isEqualTo("值 é\n");

        run("down", "real");
        assertThat(run("zk", "real", "--", "ls", "/").exitCode()).isEqualTo(ExitCode.NOT_RUNNING);
    }

    @Test
    void aDiskOfAnotherNamespaceIsRefusedWithTheMembersMessage() {
        run("up", "real", "--detach", "--set", "heap=64M,servers=1");
        run("down", "real");

        Run up = run("up", "real", "--detach", "--set", "heap=64M,servers=1", "--namespace", "other");

        assertThat(up.exitCode()).isEqualTo(ExitCode.MEMBER_FAILED);
        assertThat(up.err())
                .startsWith("error: real-zookeeper-0 ended, foreign disk (exit code 3): this volume belongs to"
                        + " default/real-zookeeper-0, expected other/real-zookeeper-0");
    }
}
