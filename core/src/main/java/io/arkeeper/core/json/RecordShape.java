package io.arkeeper.core.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All reflection on the record of a {@link JsonObject}. It is done once for each class.
 *
 * @param from the record's own reader
 */
record RecordShape(List<Component> components, Constructor<?> constructor, Optional<Method> from) {

    private record Plain(@Json int component) {}

    private static final Json DEFAULTS = Plain.class.getRecordComponents()[0].getAnnotation(Json.class);
    private static final ClassValue<RecordShape> SHAPES = new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
            return examine(type);
        }
    };

    record Component(String name, Type type, Method accessor, Json options) {
        String field() {
            return options.name().isEmpty() ? name : options.name();
        }

        Object valueIn(JsonObject record) {
            try {
                return accessor.invoke(record);
            } catch (ReflectiveOperationException e) {
                throw cause(e);
            }
        }
    }

    static RecordShape of(Class<?> type) {
        return SHAPES.get(type);
    }

    private static RecordShape examine(Class<?> type) {
        List<Component> components = new ArrayList<>();
        List<Class<?>> types = new ArrayList<>();
        for (RecordComponent each : type.getRecordComponents()) {
            Json options = each.isAnnotationPresent(Json.class) ? each.getAnnotation(Json.class) : DEFAULTS;
            each.getAccessor().setAccessible(true);
            components.add(new Component(each.getName(), each.getGenericType(), each.getAccessor(), options));
            types.add(each.getType());
        }
        Optional<Method> from = Optional.empty();
        for (Method method : type.getDeclaredMethods()) {
            if (method.getName().equals("from")
                    && List.of(method.getParameterTypes()).equals(List.of(Tree.class))) {
                method.setAccessible(true);
                from = Optional.of(method);
            }
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types.toArray(new Class<?>[0]));
            constructor.setAccessible(true);
            return new RecordShape(List.copyOf(components), constructor, from);
        } catch (NoSuchMethodException e) {
            throw cause(e);
        }
    }

    Object read(Tree fields) {
        try {
            return from.isPresent() ? from.get().invoke(null, fields) : read(fields, Map.of());
        } catch (ReflectiveOperationException e) {
            throw cause(e);
        }
    }

    Object read(Tree fields, Map<String, ?> given) {
        Object[] values = new Object[components.size()];
        for (int i = 0; i < values.length; i++) {
            Component each = components.get(i);
            values[i] = given.containsKey(each.name())
                    ? given.get(each.name())
                    : new FieldReader(fields, each.field(), each.options()).read(each.type());
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw cause(e);
        }
    }

    /** Callers catch what a record's own code throws, such as {@link UnusableContent}. */
    private static RuntimeException cause(ReflectiveOperationException e) {
        if (e.getCause() instanceof Error error) {
            throw error;
        }
        return e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
}
