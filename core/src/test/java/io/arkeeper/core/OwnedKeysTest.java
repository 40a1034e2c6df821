package io.arkeeper.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OwnedKeysTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    tickTime                 | extraConfig.tickTime cannot be set; remove it, set tickTimeMs instead
                    4lw.commands.whitelist   | extraConfig.4lw.commands.whitelist cannot be set; remove it, set limits.words instead
                    server.1                 | extraConfig.server.1 cannot be set; remove it, members connect to each other by their DNS names
                    admin.serverPort         | extraConfig.admin.serverPort cannot be set; remove it, the member has an HTTP server of its own, see httpPort
                    zookeeper.skipACL        | extraConfig.zookeeper.skipACL cannot be set; remove it, any client could then change the ensemble's members
                    """)
    void ownedKey_isRefusedWithWhatToDo(String key, String refusal) {
        assertThat(OwnedKeys.refusal(key)).contains(refusal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapCount", "autopurge.other", "clientPortListenBacklog", "maxCnxnsOther", "serverX"})
    void anyOtherKey_isAllowed(String key) {
        assertThat(OwnedKeys.refusal(key)).isEmpty();
    }
}
