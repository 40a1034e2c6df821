package io.arkeeper.cli.kube.release;

import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Fields that the API server left out of an object, because their feature is off.
 *
 * <p>It records the manager of a field before it drops the field. An edit that removes a field removes that record, too.
 */
final class DroppedFields {
    private DroppedFields() {}

    /** The object as it was sent, without the fields that the live one lacks although they have a manager. */
    static Tree without(Tree sent, Tree live) {
        List<Tree> managed = Metadata.managersOf(live).stream()
                .map(manager -> manager.tree("fieldsV1"))
                .toList();
        return Tree.of(sent.toString(), kept(sent.asMap(), live.asMap(), managed));
    }

    private static Object kept(Object sent, Object live, List<Tree> managed) {
        if (sent instanceof Map<?, ?> fields && live instanceof Map<?, ?> present) {
            Map<Object, Object> kept = new LinkedHashMap<>();
            fields.forEach((key, value) -> {
                List<Tree> inner = below(managed, ("f:" + key)::equals);
                if (present.containsKey(key) || inner.isEmpty()) {
                    kept.put(key, kept(value, present.get(key), inner));
                }
            });
            return kept;
        }
        if (sent instanceof List<?> items && live instanceof List<?> present && items.size() == present.size()) {
            return IntStream.range(0, items.size())
                    .mapToObj(i ->
                            kept(items.get(i), present.get(i), below(managed, key -> identifies(key, present.get(i)))))
                    .toList();
        }
        return sent;
    }

    private static List<Tree> below(List<Tree> managed, Predicate<String> wanted) {
        return managed.stream()
                .flatMap(fields -> fields.keys().stream().filter(wanted).map(fields::tree))
                .toList();
    }

    /** @param key as in <code>k:{"name":"zookeeper"}</code> */
    private static boolean identifies(String key, Object item) {
        try {
            return key.startsWith("k:")
                    && item instanceof Map<?, ?> fields
                    && JsonText.parse(key.substring(2)).entrySet().stream()
                            .allMatch(part ->
                                    String.valueOf(part.getValue()).equals(String.valueOf(fields.get(part.getKey()))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
