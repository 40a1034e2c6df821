package io.arkeeper.cli.ensemble.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.ManualPage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FindingCodeTest {
    @Test
    void thePageListsEachCodeWithItsSeverity() {
        List<String> listed = ManualPage.of("reference.md").section("## Findings").rows().stream()
                .flatMap(row -> ManualPage.code(row.getFirst()).stream().map(code -> code + " " + row.get(1)))
                .toList();

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(Stream.of(FindingCode.values())
                        .map(code -> code.label() + " "
                                + code.found("", "").severity().label())
                        .toList());
    }
}
