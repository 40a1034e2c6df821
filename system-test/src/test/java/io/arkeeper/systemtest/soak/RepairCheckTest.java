package io.arkeeper.systemtest.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RepairCheckTest {

    private static final String REPAIR = "a file was damaged: /a/snapshot.1 at byte 7";

    private final RepairCheck check = new RepairCheck();

    @BeforeEach
    void damageAFileTwoStepsAgo() {
        check.damaged("a", Path.of("/a/snapshot.1"));
        check.endStep(Map.of());
        check.endStep(Map.of());
    }

    @Test
    void aDamagedFileExplainsOneLateRepair() {
        assertThat(check.endStep(Map.of("a", List.of(REPAIR)))).isEmpty();
        assertThat(check.endStep(Map.of("a", List.of(REPAIR, REPAIR)))).hasSize(1);
    }

    @Test
    void itExplainsNoRepairAfterItsPurge() {
        assertThat(check.endStep(Map.of("a", List.of("because /a/snapshot.1 is missing"))))
                .hasSize(1);
    }

    @Test
    void itExplainsNoRepairOfAnotherFile() {
        assertThat(check.endStep(Map.of(
                        "a", List.of("a file was damaged: /a/snapshot.10 at byte 7"),
                        "b", List.of("a file was damaged: /b/snapshot.1 at byte 7"))))
                .hasSize(2);
    }
}
