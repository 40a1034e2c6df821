package io.arkeeper.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.arkeeper.core.FixedKeys;
import io.arkeeper.core.GuardKeys;
import io.arkeeper.core.NumberKeys;
import io.arkeeper.core.OwnedKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Templates can read neither values.yaml nor values.schema.json, so files/values.json has what they need from both, and the keys of zoo.cfg that members refuse or ignore.
 * This test compares the file, or writes it with {@code make generate}.
 */
class ChartFilesTest {

    private static final Path VALUES = Release.CHART.resolve("files/values.json");
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    @Test
    @Tag("generate")
    void valuesThatTemplatesRead_areThoseOfTheChart() throws IOException {
        if (Boolean.getBoolean("generate")) {
            Files.writeString(VALUES, expected());
            return;
        }
        assertThat(Files.readString(VALUES))
                .as("%s; make generate rewrites it", VALUES)
                .isEqualTo(expected());
    }

    private static String expected() {
        JsonObject defaults = Schema.defaults();
        JsonObject schema = withoutDescriptions(Schema.read().root()).getAsJsonObject();
        return "{\"defaults\": " + lines(defaults) + ",\n\"schema\": " + lines(schema.remove("properties"), schema)
                + ",\n\"member\": "
                + MemberValue.all().stream().map(GSON::toJson).collect(Collectors.joining(",\n", "[\n", "\n]"))
                + ",\n\"ownedKeys\": " + lines(OwnedKeys.all()) + ",\n\"fixedKeys\": " + lines(FixedKeys.all())
                + ",\n\"guardKeys\": " + lines(GuardKeys.all()) + ",\n\"numberKeys\": " + lines(NumberKeys.all())
                + "}\n";
    }

    /** The schema as JSON, with its properties at the end, one per line. */
    private static String lines(JsonElement properties, JsonObject schema) {
        String rest = GSON.toJson(schema);
        return rest.substring(0, rest.length() - 1) + ",\n\"properties\": " + lines(properties.getAsJsonObject()) + "}";
    }

    private static String lines(Map<String, ?> texts) {
        return lines(GSON.toJsonTree(new TreeMap<>(texts)).getAsJsonObject());
    }

    private static String lines(JsonObject object) {
        return object.entrySet().stream()
                .map(entry -> GSON.toJson(entry.getKey()) + ": " + GSON.toJson(entry.getValue()))
                .collect(Collectors.joining(",\n", "{\n", "\n}"));
    }

    private static JsonElement withoutDescriptions(JsonElement schema) {
        if (schema instanceof JsonArray array) {
            JsonArray items = new JsonArray();
            array.forEach(item -> items.add(withoutDescriptions(item)));
            return items;
        }
        if (!(schema instanceof JsonObject object)) {
            return schema;
        }
        JsonObject rest = new JsonObject();
        for (Map.Entry<String, JsonElement> entry : object.entrySet()) {
            boolean text =
                    entry.getKey().equals("description") && entry.getValue().isJsonPrimitive();
            if (!text) {
                rest.add(entry.getKey(), withoutDescriptions(entry.getValue()));
            }
        }
        return rest;
    }
}
