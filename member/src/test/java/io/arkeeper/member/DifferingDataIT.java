package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose disk holds another value than those of the others, as older releases could leave it. */
final class DifferingDataIT {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String PATH = "/value";

    @TempDir
    private Path root;

    private final List<TestMember> members = new ArrayList<>();

    @BeforeEach
    void threeMembers() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            members.add(start(ordinal));
        }
        members.forEach(member -> member.awaitReady(DEADLINE));
    }

    @AfterEach
    void stop() {
        members.forEach(TestMember::close);
    }

    private TestMember start(int ordinal) throws IOException {
        return TestMember.start(TestMember.settings(root, ordinal, 3, Map.of("healing.enabled", "false")));
    }

    @Test
    void withoutHealing_itRefusesClientsToo() throws Exception {
        int differing = members.getFirst().get("/readyz").body().startsWith("leads ") ? 1 : 0;
        members.get(2).create(PATH, "right");
        members.get(differing).close();
        long zxid = VolumeFaults.changeValue(
                DatabaseLocator.named(root.resolve("zk-" + differing), Optional.empty())
                        .orElseThrow(),
                PATH,
                "wrong");
        members.set(differing, start(differing));
        TestMember member = members.get(differing);

        await().atMost(DEADLINE).until(() -> member.get("/readyz").body().startsWith("refuses clients"));
        members.get(2).create("/next", "written by the others");

        assertThat(member.get("/readyz").statusCode()).isEqualTo(503);
        assertThat(member.get("/readyz").body()).endsWith("run 'arkeeper doctor'\n");
        assertThat(member.get("/api/v1/member").body())
                .contains("\"differsSince\":\"0x%s\"".formatted(Long.toHexString(zxid)));
        assertThat(members.get(2).get("/api/v1/member").body()).doesNotContain("differ");
    }

    @Test
    void aMemberWhoseDataAreACopy_alsoNoticesADifference() throws Exception {
        members.getLast().create(PATH, "right");
        members.getFirst().close();
        TestMember copy = TestMember.start(TestMember.settings(root.resolve("new volumes"), 0, 3));
        members.set(0, copy);
        copy.awaitReady(DEADLINE);
        members.get(1).close();
        await().atMost(DEADLINE)
                .ignoreExceptions()
                .until(() -> members.getLast().read(PATH), "right"::equals);
        members.getLast().close();
        VolumeFaults.changeValue(
                DatabaseLocator.named(root.resolve("zk-2"), Optional.empty()).orElseThrow(), PATH, "wrong");
        members.set(2, start(2)); // it leads, because it has all transactions and the higher id
        members.getLast().awaitReady(DEADLINE);
        copy.awaitReady(DEADLINE);

        assertThat(copy.read(PATH)).isEqualTo("right");
        await().atMost(DEADLINE)
                .untilAsserted(() -> assertThat(copy.get("/readyz").body())
                        .contains("its data differ from the leader's")
                        .endsWith("run 'arkeeper doctor'\n"));
    }
}
