package io.arkeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./arkeeper} of a checkout that is built, as cron and CI start it: with an ASCII locale. */
final class LauncherIT {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    @TempDir
    private Path temporary;

    @Test
    void argumentsAndFileNamesAreUtf8WhateverTheLocale() throws Exception {
        Path checkout = checkoutIn(temporary.resolve("安装 目录"));
        Path values = Files.writeString( // as Windows PowerShell saves it
                temporary.resolve("值.yaml"), "\uFEFFpodAnnotations: {team: 平台组}\r\n", UTF_16LE);

        for (Map<String, String> locale :
                List.of(Map.of("LC_ALL", "C"), Map.of("LANG", "POSIX"), Map.of("LC_ALL", "zh_CN.GB18030"))) {
            Run run = run(checkout, locale, "template", "-f", values.toString(), "--set", "podAnnotations.owner=张三");

            assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
            assertThat(run.out()).as(locale.toString()).contains("owner: 张三", "team: 平台组");
        }
    }

    /** Nothing in it is older than the last build, so nothing is built. */
    private static Path checkoutIn(Path folder) throws IOException {
        Files.createDirectories(folder.resolve(".arkeeper-build"));
        Files.copy(CHECKOUT.resolve("arkeeper"), folder.resolve("arkeeper"));
        for (String name : List.of(
                "bundle",
                "charts",
                "cli",
                "core",
                "member",
                "member-tools",
                "pom.xml",
                "scripts",
                "server",
                "testing")) {
            Files.createSymbolicLink(folder.resolve(name), CHECKOUT.resolve(name));
        }
        Files.createFile(folder.resolve(".arkeeper-build/stamp"));
        return folder;
    }

    private Run run(Path checkout, Map<String, String> locale, String... arguments) throws Exception {
        Tool.Result result = Tool.of(checkout.resolve("arkeeper").toString())
                .arguments(arguments)
                .without(name -> name.matches("LC_.*|LANG"))
                .with(locale)
                .errorsApart()
                .run();
        return new Run(result.exitCode(), result.output(), result.errors());
    }
}
