package io.arkeeper.core.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class OldSettingsTest {

    @Test
    void keepsWhatClientsNotice_andWaitsAtLeastAsLongAsByDefault() {
        assertThat(new OldSettings(Map.of(
                                "tickTime",
                                "500 ",
                                "syncLimit",
                                "2",
                                "jute.maxbuffer",
                                "0x400000",
                                "zookeeper.maxSessionTimeout",
                                "90000",
                                "dataDir",
                                "/d"))
                        .values())
                .isEqualTo(
                        "{tickTimeMs: 500, syncTicks: 20, initTicks: 40, limits: {requestBytes: 4194304}, extraConfig: {maxSessionTimeout: '90000'}}\n");
    }

    @Test
    void namesANumberThatIsNone() {
        assertThatThrownBy(() -> new OldSettings(Map.of("tickTime", "2s")).values())
                .hasMessageContainingAll("tickTime", "'2s'");
    }

    @Test
    void warnsOfWhatIsNotKept() {
        assertThat(new OldSettings(Map.of("zookeeper.skipACL", "yes")).warnings())
                .singleElement()
                .asString()
                .contains("skip ACLs");
    }
}
