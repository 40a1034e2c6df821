package io.arkeeper.core.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @Test
    void groupsAndWeightsCannotBeFollowed() {
        assertThat(new OldSettings(Map.of("group.1", "1:2:3")).obstacle()).isPresent();
        assertThat(new OldSettings(Map.of("weight.2", "1")).obstacle()).isPresent();
        assertThat(new OldSettings(Map.of("server.1", "a:1:2")).obstacle()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a:1:2                          | 10.0.0.9 | 2190
            a:1:2;2181                     |          | 2181
            a:1:2:participant;0.0.0.0:2182 |          | 2182
            a:1:2;[fd00::1]:2183           | fd00::1  | 2183
            a:1:2;2184;2281                |          | 2184
            """)
    void theClientPortOfALineComesFirst(String line, String host, int port) {
        assertThat(new OldSettings(Map.of("server.1", line, "clientPort", "2190", "clientPortAddress", "10.0.0.9"))
                        .clientPort(1))
                .contains(new OldSettings.ClientPort(Optional.ofNullable(host), port));
    }

    @ParameterizedTest
    @CsvSource({"a:1:2;2181;2281", "a:1:2:participant;;0.0.0.0:2281"})
    void aLineOfVersion310MayHaveThePortForTls(String line) {
        assertThat(new OldSettings(Map.of("server.1", line)).secureClientPort()).contains("2281");
        assertThat(OldServers.parse("1=" + line).text()).isEqualTo("1=a:1:2");
    }
}
