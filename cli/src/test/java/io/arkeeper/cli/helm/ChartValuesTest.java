package io.arkeeper.cli.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ChartValuesTest {

    @Test
    void assignmentsComeAfterTheDocuments() {
        ChartValues values = new ChartValues(List.of("servers: 3")).with(List.of("servers=5"));

        assertThat(values.documents()).containsExactly("servers: 3", "{\"servers\":5}");
    }

    @Test
    void sameValuesAreTheSame_howeverTheyWereGiven() {
        Map<String, Object> known = new TreeMap<>(Map.of("a", Map.of("b", 1, "c", List.of(1.5)), "d", "x"));
        known.put("e", null);

        assertThat(new ChartValues(List.of("a: {b: 2, c: [1.5]}\ne: null", "", "a: {b: 1}"))
                        .with(List.of("d=x"))
                        .equalsTo(known))
                .isTrue();
        assertThat(new ChartValues(List.of("a: {b: 1, c: [1.5]}\nd: x")).equalsTo(known))
                .isFalse();
        assertThat(new ChartValues(List.of("a: {b: 1, c: [2.5]}\nd: x\ne: null")).equalsTo(known))
                .isFalse();
        assertThat(ChartValues.NONE.equalsTo(Map.of())).isTrue();
    }

    @Test
    void aFileMayBeEmpty() {
        assertThat(ChartValues.checked("values.yaml", "# nothing yet\n")).isEqualTo("# nothing yet\n");
    }

    @Test
    void saysWhereAFileIsNotYaml() {
        assertThatThrownBy(() -> ChartValues.checked("values.yaml", "servers: 3\nheap: [2G\n"))
                .hasMessage(
                        "values.yaml is not YAML: line 3, column 1: expected ',' or ']', but got <stream end>; correct"
                                + " it");
    }

    @Test
    void aBlockAtTheEndOfAFileGainsNoLineEnd_asInHelm() {
        assertThat(new ChartValues(List.of("a: |\n  x")).json()).isEqualTo("{\"a\":\"x\"}");
        assertThat(new ChartValues(List.of("a: |\n  x\n")).json()).isEqualTo("{\"a\":\"x\\n\"}");
    }

    @Test
    void namesATabThatHelmWouldRefuse() {
        for (String text : List.of("a: \"x\"\n\t\nb: 2\n", "a:\n\t# c\n  b: x\n", "a:\n-\tx\n")) {
            assertThatThrownBy(() -> ChartValues.checked("values.yaml", text))
                    .as(text)
                    .hasMessageContainingAll("values.yaml is not YAML: line 2", "TAB");
        }
    }

    @Test
    void namesACharacterThatOnlyLooksLikeASpaceOrAColon() {
        String space = " has U+00A0 (no-break space); replace it with a normal space";
        String colon = " has U+FF1A (fullwidth colon); replace it with ':' and a space";
        Map.of(
                        "servers:\u00a03\nheap: 2G\n", "line 1, column 9" + space,
                        "heap: 2G\r\nservers:\u00a03\r\nstorage: 1Gi\r\n", "line 2, column 9" + space,
                        "servers\u00a0: 3\n", "line 1, column 8" + space,
                        "tls:\n\u00a0\u00a0enabled: true\n", "line 2, column 1" + space,
                        "servers：3\nheap: 2G\n", "line 1, column 8" + colon,
                        "heap: 2G\nservers：3\nstorage: 1Gi\n", "line 2, column 8" + colon,
                        "servers：3", "line 1, column 8" + colon,
                        "heap: 2G\nservers： 3\n", "line 2, column 8" + colon,
                        "heap: 2G\ntls:\n  enabled：true\n", "line 3, column 10" + colon,
                        "heap:\u30002G\nservers: 3\n",
                                "line 1, column 6 has U+3000 (ideographic space); replace it with a normal space")
                .forEach((text, message) -> assertThatThrownBy(() -> ChartValues.checked("values.yaml", text))
                        .as(text)
                        .hasMessage("values.yaml: " + message));
    }

    @Test
    void textsAndCommentsMayHaveSuchCharacters() {
        String text = """
                # note：x
                a: note：x\u00a0y
                b: |
                  note：x
                c: "one
                  note：x"
                d:
                  - note：x
                e: \u00a0x
                """;

        assertThat(ChartValues.checked("values.yaml", text)).isEqualTo(text);
    }

    @Test
    void refusesAKeyThatIsThereTwice() {
        assertThatThrownBy(() -> ChartValues.checked("values.yaml", "servers: 3\nservers: 5\n"))
                .hasMessage("values.yaml is not YAML: line 2, column 1: found duplicate key servers; correct it");
    }

    @Test
    void refusesWhatIsNoMapping() {
        assertThatThrownBy(() -> ChartValues.checked("values.yaml", "- servers\n- 3\n"))
                .hasMessage("values.yaml is not a mapping, expected lines such as servers: 5; correct it");
    }
}
