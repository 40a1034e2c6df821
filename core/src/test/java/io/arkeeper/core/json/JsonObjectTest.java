package io.arkeeper.core.json;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the codec refuses. The golden files of {@link SharedJsonTest} have what it accepts. */
final class JsonObjectTest {

    private enum Colour implements Labelled {
        RED
    }

    private record Item(Colour colour) implements JsonObject {}

    private record Basket(List<Item> items) implements JsonObject {}

    private record Secret(String password) {}

    @Test
    void aRefusalNamesTheItemAndWhatWasExpected() {
        Tree basket = Tree.strict(Map.of("items", List.of(Map.of("colour", "red"), Map.of("colour", "RED"))));

        assertThatThrownBy(() -> basket.as(Basket.class))
                .isInstanceOf(UnusableContent.class)
                .hasMessage("items[1].colour is RED, expected one of [red]");
    }

    @Test
    void aRecordThatIsNoJsonObjectIsNotWritten() {
        assertThatThrownBy(() -> new FieldWriter().put("login", List.of(new Secret("hidden"))))
                .hasMessageEndingWith("Secret cannot be written as JSON");
    }
}
