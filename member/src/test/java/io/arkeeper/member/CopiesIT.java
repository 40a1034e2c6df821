package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.SmallDisk;
import io.arkeeper.testing.TestNames;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CopiesIT {

    private static final String ORDER =
            "{\"format\": 1, \"ensemble\": \"00000000000000f1\", \"source\": 2, \"epoch\": 9, \"voters\": [1, 2]}";

    @TempDir
    private Path root;

    private static HttpResponse<String> order(TestMember member) throws Exception {
        return member.control(HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString(ORDER)), "/restore");
    }

    @Test
    void aMemberRefusesARestoreWhileItsCopiesTakeHalfOfTheVolume() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        MemberSettings settings = TestMember.settings(root, 0, 1);
        try (SmallDisk disk = SmallDisk.mount(settings.data(), "8m");
                TestMember member = TestMember.start(settings)) {
            member.awaitReady(Duration.ofSeconds(60));
            Path copy = Files.createDirectory(disk.root().resolve("set-aside-1"));
            Path file = Files.write(copy.resolve("snapshot.1"), new byte[5 << 20]);

            HttpResponse<String> refused = order(member);

            assertThat(refused.statusCode()).isEqualTo(409);
            assertThat(refused.body()).contains("(set-aside-1 with 5.0 MiB) would take more than half of the 8.0 MiB");
            assertThat(member.control(HttpRequest.newBuilder(), "/copies").body())
                    .contains("\"name\":\"set-aside-1\"", "\"refusal\":\"one more copy");

            Files.delete(file);
            Files.delete(copy);
            assertThat(order(member).statusCode()).isEqualTo(202);
        }
    }
}
