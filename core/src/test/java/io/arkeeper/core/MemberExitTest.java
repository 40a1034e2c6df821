package io.arkeeper.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.ManualPage;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The table in docs/commands.md is the enum. */
final class MemberExitTest {

    @Test
    void everyCodeIsDocumentedWithItsMeaning() {
        assertThat(ManualPage.of("commands.md")
                        .section("## Exit codes of a member")
                        .rows())
                .isEqualTo(Arrays.stream(MemberExit.values())
                        .map(code -> List.of(Integer.toString(code.number()), "`" + code + "`", code.meaning()))
                        .toList());
    }
}
