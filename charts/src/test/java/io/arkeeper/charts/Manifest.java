package io.arkeeper.charts;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The objects that a chart renders, by kind and name, such as {@code Service/myzk-zookeeper}. A test compares all of
 * them and lists the differences to the defaults.
 */
record Manifest(Map<String, JsonObject> objects) {

    static Manifest parse(String yaml) {
        Map<String, JsonObject> objects = new LinkedHashMap<>();
        for (JsonElement document : Yaml.documents(yaml)) {
            JsonObject object = document.getAsJsonObject();
            String name = object.getAsJsonObject("metadata").get("name").getAsString();
            String key = object.get("kind").getAsString() + "/" + name;
            if (objects.put(key, object) != null) {
                throw new IllegalArgumentException(key + " is rendered twice");
            }
        }
        return new Manifest(objects);
    }

    JsonObject object(String key) {
        JsonObject object = objects.get(key);
        if (object == null) {
            throw new IllegalArgumentException("no " + key + " among " + objects.keySet());
        }
        return object;
    }

    /** The element at a path of keys and list indexes, such as {@code spec, template}. */
    JsonElement at(String key, String... path) {
        JsonElement element = object(key);
        for (String step : path) {
            element = element.isJsonArray()
                    ? element.getAsJsonArray().get(Integer.parseInt(step))
                    : element.getAsJsonObject().get(step);
        }
        return element;
    }

    /** Differences to another manifest, one {@code OBJECT PATH: HERE -> THERE} per value, in the order of objects. */
    List<String> differencesTo(Manifest other) {
        List<String> differences = new ArrayList<>();
        Difference.collect("", Difference.asElement(objects), Difference.asElement(other.objects), differences);
        return differences;
    }

    /** The same without the search by labels, which members make as a dependency or with values of another chart. */
    List<String> differencesBesidesClaimSearch(Manifest other) {
        return differencesTo(other).stream()
                .filter(difference -> !difference.contains(" data[earlier-claims.properties].release: "))
                .filter(difference -> !difference.matches("Role/\\S+ rules\\[2][.](resourceNames|verbs\\[1]): .*"))
                .toList();
    }
}
