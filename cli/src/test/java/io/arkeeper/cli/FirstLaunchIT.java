package io.arkeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.local.MemberDistribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./arkeeper} starts after a build. It ignores failures of these programs, so only their files show one. */
final class FirstLaunchIT {

    private static final Path BUILT = Path.of("..").toAbsolutePath().normalize();

    /** Gives the checkout what Maven has built before this test, without the member's AOT cache. */
    private static final String MAVEN = """
            #!/bin/sh -e
            mkdir -p member/target/dist cli/target
            cp -RL "$BUILT/member/target/dist/lib" "$BUILT/member/target/dist/member.args" member/target/dist
            ln -s "$BUILT/cli/target/dist" cli/target/dist
            """;

    @Test
    void theLauncherWritesTheAotCachesOfCommandAndMember(@TempDir Path checkout) throws Exception {
        Files.copy(BUILT.resolve("arkeeper"), checkout.resolve("arkeeper"));
        for (String name : List.of("bundle", "charts", "scripts")) { // not cli and member, whose builds it deletes
            Files.createSymbolicLink(checkout.resolve(name), BUILT.resolve(name));
        }
        Path bin = Files.createDirectory(checkout.resolve("bin"));
        Files.setPosixFilePermissions(
                Files.writeString(bin.resolve("mvn"), MAVEN), PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder builder =
                new ProcessBuilder(checkout.resolve("arkeeper").toString(), "--help").directory(checkout.toFile());
        builder.environment().put("BUILT", BUILT.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PATH", bin + ":" + System.getenv("PATH"));

        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        Path build = checkout.resolve(".arkeeper-build");
        String log = Files.readString(build.resolve("log"));
        assertThat(build.toFile().list()).as(log).contains("bundle.aot", "cluster.aot", "help.aot");
        assertThat(new MemberDistribution(checkout.resolve("member/target/dist")).hasAotCache())
                .as(log)
                .isTrue();
    }
}
