package io.arkeeper.cli.kube.release;

import io.arkeeper.cli.kube.objects.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The differences between two trees. */
public final class TreeDiff {

    /**
     * One place that differs.
     *
     * @param path as in {@code spec.template.spec.containers[0].image}
     * @param before empty if there was no value
     * @param after empty if there is no value any more
     */
    public record Change(String path, Optional<String> before, Optional<String> after) {

        public String line() {
            if (before.isEmpty()) {
                return "+ %s: %s".formatted(path, after.orElse(""));
            }
            return after.map(text -> "~ %s: %s → %s".formatted(path, before.get(), text))
                    .orElseGet(() -> "- %s: %s".formatted(path, before.get()));
        }
    }

    /** The API server leaves these out if they are the default. */
    private static final Set<String> ZERO = Set.of("", "0", "false");

    private final boolean onlyFieldsOfBefore;
    private final List<Change> changes = new ArrayList<>();

    private TreeDiff(boolean onlyFieldsOfBefore) {
        this.onlyFieldsOfBefore = onlyFieldsOfBefore;
    }

    public static List<Change> between(Object before, Object after) {
        TreeDiff diff = new TreeDiff(false);
        diff.compare("", before, after);
        return diff.changes;
    }

    /** Only differences in fields that {@code before} has: an API server adds its own defaults. */
    public static List<Change> changesOfPresentFields(Object before, Object after) {
        TreeDiff diff = new TreeDiff(true);
        diff.compare("", before, after);
        return diff.changes;
    }

    private void compare(String path, Object before, Object after) {
        if (before instanceof Map<?, ?> old && after instanceof Map<?, ?> updated) {
            Set<Object> keys = new LinkedHashSet<>(old.keySet());
            if (!onlyFieldsOfBefore) {
                keys.addAll(updated.keySet());
            }
            keys.forEach(
                    key -> compare(path.isEmpty() ? key.toString() : path + "." + key, old.get(key), updated.get(key)));
        } else if (before instanceof List<?> old && after instanceof List<?> updated) {
            for (int i = 0; i < Math.max(old.size(), updated.size()); i++) {
                compare("%s[%d]".formatted(path, i), at(old, i), at(updated, i));
            }
        } else if (before instanceof String old && after instanceof String updated && (old + updated).contains("\n")) {
            compareLines(path, old.lines().toList(), updated.lines().toList());
        } else if (!same(before, after)) {
            changes.add(new Change(path, text(before), text(after)));
        }
    }

    /** A file inside an object: the removed and the added lines. */
    private void compareLines(String path, List<String> before, List<String> after) {
        before.stream()
                .filter(line -> !after.contains(line))
                .forEach(line -> changes.add(new Change(path, Optional.of(line), Optional.empty())));
        after.stream()
                .filter(line -> !before.contains(line))
                .forEach(line -> changes.add(new Change(path, Optional.empty(), Optional.of(line))));
    }

    private static Object at(List<?> list, int index) {
        return index < list.size() ? list.get(index) : null;
    }

    /** Numbers and quantities may be written in several ways, and a missing value is the same as zero. */
    private static boolean same(Object before, Object after) {
        return Objects.equals(text(before), text(after))
                || (isNothing(before) && isNothing(after))
                || sameQuantity(before, after);
    }

    private static boolean sameQuantity(Object before, Object after) {
        if (before == null || after == null) {
            return false;
        }
        Quantity old = Quantity.of(before.toString());
        return old.amount().signum() != 0 && old.compareTo(Quantity.of(after.toString())) == 0;
    }

    private static boolean isNothing(Object value) {
        return value == null
                || ZERO.contains(value.toString())
                || (value instanceof Map<?, ?> map && map.isEmpty())
                || (value instanceof List<?> list && list.isEmpty());
    }

    private static Optional<String> text(Object value) {
        return Optional.ofNullable(value).map(String::valueOf);
    }
}
