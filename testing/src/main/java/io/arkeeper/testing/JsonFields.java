package io.arkeeper.testing;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The names of the fields that programs read, as something prints them and as docs/api-and-formats.md lists them. */
public final class JsonFields {

    private JsonFields() {}

    /**
     * Of all fields, at whatever depth.
     *
     * @param json maps, collections and values
     */
    public static Set<String> of(Object json) {
        Set<String> names = new TreeSet<>();
        switch (json) {
            case Map<?, ?> map ->
                map.forEach((name, value) -> {
                    names.add(name.toString());
                    names.addAll(of(value));
                });
            case Collection<?> values -> values.forEach(value -> names.addAll(of(value)));
            default -> {}
        }
        return names;
    }

    /** @param command which is not {@code status}, as that has tables of its own */
    public static Set<String> documented(String command) {
        return ManualPage.of("api-and-formats.md").section("### JSON of other commands").rows().stream()
                .filter(row -> row.getFirst().equals("`" + command + "`"))
                .findFirst()
                .map(row -> new ManualPage("| " + row.get(1) + " |").fields(0))
                .orElseThrow();
    }
}
