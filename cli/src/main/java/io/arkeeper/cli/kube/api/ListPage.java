package io.arkeeper.cli.kube.api;

import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/** Parses one page of a list, one object at a time: as maps, 500 pods would take a quarter of the command's heap. */
public final class ListPage {

    private static final JsonFactory JSON_FACTORY = new JsonFactory();

    private final JsonParser json;
    private final boolean sharesValues;
    private final Map<Object, Object> shared = new HashMap<>(); // the pods of one workload differ in few fields

    private ListPage(JsonParser json, boolean sharesValues) {
        this.json = json;
        this.sharesValues = sharesValues;
    }

    /**
     * @param name of the list, for messages
     * @return the token with which the list continues; empty after its last page
     */
    public static Optional<String> read(String name, InputStream page, Fields fields, Consumer<Tree> each)
            throws IOException {
        try (JsonParser json = JSON_FACTORY.createParser(ObjectReadContext.empty(), page)) {
            return new ListPage(json, fields != Fields.ALL).read(name, fields, each);
        } catch (JacksonException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private Optional<String> read(String name, Fields fields, Consumer<Tree> each) {
        if (json.nextToken() != JsonToken.START_OBJECT) {
            throw new StreamReadException(json, "a list is a JSON object");
        }
        Optional<String> next = Optional.empty();
        for (String key = json.nextName(); key != null; key = json.nextName()) {
            JsonToken start = json.nextToken();
            if (key.equals("items") && start == JsonToken.START_ARRAY) {
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    each.accept(Tree.of(name + ".items[]", unshared(fields)));
                }
            } else if (key.equals("metadata") && start == JsonToken.START_OBJECT) {
                next = Tree.of(name, mapping(Fields.ALL)).text("continue").filter(token -> !token.isEmpty());
            } else {
                json.skipChildren();
            }
        }
        return next;
    }

    private Object value(Fields fields) {
        Object value = unshared(fields);
        return sharesValues && value != null ? shared.computeIfAbsent(value, first -> first) : value;
    }

    private Object unshared(Fields fields) {
        return switch (json.currentToken()) {
            case START_OBJECT -> mapping(fields);
            case START_ARRAY -> items(fields);
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> json.getNumberValue();
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            case VALUE_NULL -> null;
            default -> json.getString();
        };
    }

    private Map<String, Object> mapping(Fields fields) {
        Map<String, Object> mapping = new LinkedHashMap<>(4);
        for (String key = json.nextName(); key != null; key = json.nextName()) {
            json.nextToken();
            Optional<Fields> needed = fields.below(key);
            if (needed.isPresent()) {
                mapping.put(key, value(needed.get()));
            } else {
                json.skipChildren();
            }
        }
        return mapping;
    }

    private List<Object> items(Fields fields) {
        List<Object> items = new ArrayList<>(1);
        while (json.nextToken() != JsonToken.END_ARRAY) {
            items.add(value(fields));
        }
        return items;
    }
}
