package io.arkeeper.core.json;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Reads one field as the type of a record's component. The tree decides how strict that is, and words each refusal. */
record FieldReader(Tree parent, String key, Json options) {

    Object read(Type type) {
        if (type instanceof ParameterizedType generic) {
            return container(generic.getRawType(), generic.getActualTypeArguments());
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isRecord()) {
            return RecordShape.of(plain).read(options.flat() ? parent : parent.tree(key));
        }
        if (plain.isEnum()) {
            return constant(plain.getEnumConstants());
        }
        Optional<String> otherwise = Stream.of(options.orElse()).findFirst();
        return switch (plain.getSimpleName()) {
            case "boolean" -> parent.isTrue(key);
            case "String" -> required(parent.text(key).or(() -> otherwise));
            case "int", "Integer" -> required(parent.integer(key).or(() -> otherwise.map(Integer::valueOf)));
            case "long", "Long" ->
                required((options.zxid() ? parent.zxid(key) : parent.number(key))
                        .or(() -> otherwise.map(Long::valueOf)));
            case "OptionalInt" -> parent.integer(key).map(OptionalInt::of).orElseGet(OptionalInt::empty);
            case "OptionalLong" -> parent.has(key) ? OptionalLong.of((Long) read(long.class)) : OptionalLong.empty();
            case "Instant" -> required(parent.instant(key));
            case "Duration" -> Duration.ofMillis((Long) read(long.class));
            default -> throw new IllegalArgumentException(type + " cannot be read from JSON");
        };
    }

    private Object container(Type raw, Type[] arguments) {
        Type content = arguments[arguments.length - 1];
        if (raw == Optional.class) {
            return isPresent(content) ? Optional.of(read(content)) : Optional.empty();
        }
        if (raw == List.class) {
            return List.copyOf(values(parent.indexed(key), content).values());
        }
        if (raw == Map.class && arguments[0] == String.class) {
            return values(parent.tree(key), content);
        }
        throw new IllegalArgumentException(raw + " cannot be read from JSON");
    }

    private boolean isPresent(Type content) {
        if (!options.ifHas().isEmpty()) {
            return parent.has(options.ifHas());
        }
        boolean isObject = content instanceof Class<?> type && type.isRecord();
        return isObject ? parent.child(key).isPresent() : parent.has(key);
    }

    private Map<String, Object> values(Tree tree, Type type) {
        Map<String, Object> values = new LinkedHashMap<>();
        tree.keys().forEach(each -> values.put(each, new FieldReader(tree, each, options).read(type)));
        return values;
    }

    private Object constant(Object[] constants) {
        List<Object> labels = Stream.of(constants)
                .map(constant -> FieldWriter.json(constant, false))
                .toList();
        int index = labels.indexOf(parent.requiredText(key));
        if (index < 0) {
            throw parent.wrong(key, parent.requiredText(key), "one of " + labels);
        }
        return constants[index];
    }

    private <T> T required(Optional<T> value) {
        return value.orElseThrow(() -> parent.missing(key));
    }
}
