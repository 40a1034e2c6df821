package io.arkeeper.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ServerRoleTest {

    @Test
    void theLabelsAreThoseThatReleasedVersionsReport() {
        assertThat(ServerRole.values())
                .extracting(ServerRole::label)
                .containsExactly("leader", "follower", "observer", "looking", "none", "unknown");
        assertThat(ServerRole.values())
                .allSatisfy(role -> assertThat(ServerRole.of(role.label())).isEqualTo(role));
    }

    @Test
    void theRoleOfANewerVersionIsReadAsUnknown() {
        assertThat(ServerRole.of("witness")).isEqualTo(ServerRole.UNKNOWN);
    }
}
