package io.arkeeper.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PropertiesTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"/Größe", "/数据/😀", "/a\\users\\t\\", " a b ", "a\nb=c\r\td", "#!:=", ""})
    void zooKeeperReadsEachValueAsItWasGiven(String value) throws IOException {
        Map<String, String> given = Map.of("dataDir", value, "dataLogDir", value);
        Properties read = new Properties();

        read.load(new ByteArrayInputStream(PropertiesText.of(given).getBytes(UTF_8)));

        assertThat(read).isEqualTo(given);
    }
}
