package io.arkeeper.systemtest.soak;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Notices each repair for which the test gave no cause. */
final class RepairCheck {

    private final Map<String, Integer> seen = new HashMap<>();
    private final Set<String> damaged = new TreeSet<>();
    private Set<String> damagedBefore = Set.of(); // a member logs its repair a moment after its files are sound

    /**
     * A regular snapshot can make a start independent of a damaged file while the member's check still reads it. Then the member seems
     * healed, and repairs that file several steps later.
     */
    private final Set<Path> unrepaired = new HashSet<>();

    void damaged(String pod, Path file) {
        damaged.add(pod);
        unrepaired.add(file);
    }

    Set<String> damagedInThisStep() {
        return Set.copyOf(damaged);
    }

    /** @param repairs for each running pod, the lines about repairs that it has ever logged */
    List<String> endStep(Map<String, List<String>> repairs) {
        List<String> violations = new ArrayList<>();
        repairs.forEach((pod, lines) -> {
            for (String line : lines.stream().skip(seen.getOrDefault(pod, 0)).toList()) {
                boolean namesDamage = unrepaired.removeIf(file -> line.contains("damaged: " + file + " at byte"));
                if (!namesDamage && !damaged.contains(pod) && !damagedBefore.contains(pod)) {
                    violations.add(pod + " has repaired itself, although it was not damaged: " + line);
                }
            }
            seen.put(pod, lines.size());
        });
        damagedBefore = Set.copyOf(damaged);
        damaged.clear();
        return violations;
    }

    long repairs() {
        return seen.values().stream().mapToLong(Integer::longValue).sum();
    }
}
