package io.arkeeper.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MemberDistributionTest {

    @ParameterizedTest
    @ValueSource(strings = {"member.args", "lib/member.jar"})
    void theAotCacheIsUsed_untilABuildChangesAFile(String changed, @TempDir Path home) throws IOException {
        MemberDistribution member = new MemberDistribution(home);
        String flag = "-XX:AOTCache=" + member.aotCache();
        write(home.resolve("member.args"), 1);
        write(home.resolve("lib/member.jar"), 1);
        assertThat(member.java(List.of())).doesNotContain(flag);

        write(member.aotCache(), 2);
        assertThat(member.java(List.of())).contains(flag);

        write(home.resolve(changed), 3);
        assertThat(member.java(List.of())).doesNotContain(flag);
    }

    private static void write(Path file, long second) throws IOException {
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, ""), FileTime.fromMillis(1000 * second));
    }
}
