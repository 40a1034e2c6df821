package io.arkeeper.systemtest.kube.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.S3Server;
import java.nio.file.Path;
import java.util.List;

/** A shell in a folder that runs the manual's commands, with a test's namespace in place of {@code zk}. */
record ManualShell(Path directory, Namespace namespace) {

    /** Returns the output, and fails unless each command succeeds. */
    String run(String script) {
        Program.Ended ended = attempt(script);
        assertThat(ended.exitCode()).as(script + "\n" + ended.output()).isZero();
        return ended.output();
    }

    /** The first question is answered with yes. */
    Program.Ended attempt(String script) {
        Program.Ended ended = Program.run(
                List.of(
                        "env",
                        "-C",
                        directory.toString(),
                        "PATH=%s:%s".formatted(Path.of("..").toAbsolutePath(), System.getenv("PATH")),
                        "HELM=" + namespace.cluster().helm(),
                        "AWS_ACCESS_KEY_ID=" + S3Server.ACCESS_KEY,
                        "AWS_SECRET_ACCESS_KEY=" + S3Server.SECRET_KEY,
                        "bash",
                        "-ec",
                        "set -o pipefail; helm() { command \"$HELM\" \"$@\"; }\n"
                                + script.replace("-n zk", "-n " + namespace.name())),
                "y\n");
        System.out.printf("$ %s%n%s", script, ended.output());
        return ended;
    }
}
