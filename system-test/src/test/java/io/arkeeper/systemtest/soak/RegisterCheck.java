package io.arkeeper.systemtest.soak;

import io.arkeeper.systemtest.soak.RegisterOperation.Kind;
import io.arkeeper.systemtest.soak.RegisterOperation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks that one register is linearizable.
 *
 * <p>ZooKeeper numbers the versions of a znode's data, so the order of the writes is known. What remains is whether
 * that order agrees with real time, with the reads and with the rejected operations:
 *
 * <ol>
 *   <li>every version has one value in all reads and writes, and every value was written exactly once;
 *   <li>no operation that began after another had returned works on an older version (a write: on one not newer);
 *   <li>a compare-and-set makes the version after the expected one, or is refused because, at some time between its
 *       beginning and its answer, another version was there.
 * </ol>
 */
final class RegisterCheck {

    private final String register;
    private final List<RegisterOperation> operations;
    private final List<String> violations = new ArrayList<>();
    private final Map<Integer, String> valueOf = new HashMap<>(Map.of(0, ""));
    private final Map<String, Integer> versionOf = new HashMap<>(Map.of("", 0));
    private final Map<String, RegisterOperation> writerOf = new HashMap<>();

    private RegisterCheck(String register, List<RegisterOperation> operations) {
        this.register = register;
        this.operations = operations;
    }

    /** Checks all registers, and returns a sentence for each violation. */
    static List<String> violations(List<RegisterOperation> history) {
        Map<String, List<RegisterOperation>> byRegister = history.stream()
                .collect(Collectors.groupingBy(RegisterOperation::register, TreeMap::new, Collectors.toList()));
        List<String> violations = new ArrayList<>();
        for (Map.Entry<String, List<RegisterOperation>> register : byRegister.entrySet()) {
            RegisterCheck check = new RegisterCheck(register.getKey(), register.getValue());
            check.values();
            check.number();
            check.order();
            check.refusals();
            violations.addAll(check.violations);
        }
        return violations;
    }

    private void violated(String sentence) {
        violations.add(register + ": " + sentence);
    }

    private void values() {
        operations.stream()
                .filter(operation -> operation.kind().writes())
                .forEach(write -> writerOf.put(write.value(), write));
        Set<Integer> acknowledged = new HashSet<>();
        for (RegisterOperation operation : done()) {
            int version = operation.version();
            String value = operation.value();
            String before = valueOf.putIfAbsent(version, value);
            if (before != null && !before.equals(value)) {
                violated("version %d is both '%s' and '%s'".formatted(version, before, value));
            }
            Integer other = versionOf.putIfAbsent(value, version);
            if (other != null && other != version) {
                violated("'%s' is both version %d and version %d".formatted(value, other, version));
            }
            if (other == null || other != version) {
                origin(value, version);
            }
            if (operation.kind().writes() && !acknowledged.add(version)) {
                violated("version %d was acknowledged to two writers".formatted(version));
            }
        }
    }

    /** Checks which write a value comes from, when it is first seen at a version. */
    private void origin(String value, int version) {
        RegisterOperation writer = writerOf.get(value);
        if (writer == null) {
            violated("'%s' was read and never written".formatted(value));
        } else if (writer.outcome() == Outcome.REFUSED) {
            violated("'%s' is version %d although it was refused".formatted(value, version));
        } else if (writer.kind() == Kind.COMPARE_AND_SET && version != writer.expected() + 1) {
            violated("'%s' was to replace version %d only and is version %d"
                    .formatted(value, writer.expected(), version));
        }
    }

    /** A write may have been applied twice although it was never read twice; later versions show that. */
    private void number() {
        int highest =
                valueOf.keySet().stream().mapToInt(Integer::intValue).max().orElse(0);
        long writes =
                operations.stream().filter(RegisterOperation::mayHaveWritten).count();
        if (highest > writes) {
            violated("version %d is there after at most %d writes".formatted(highest, writes));
        }
    }

    /**
     * Goes through the operations in time order: each must see at least the newest version that was known before it
     * began.
     */
    private void order() {
        List<RegisterOperation> byReturn = operations.stream()
                .filter(operation -> operation.outcome() != Outcome.UNKNOWN)
                .sorted(Comparator.comparingLong(RegisterOperation::returned))
                .toList();
        int newest = 0;
        int returned = 0;
        for (RegisterOperation operation : byInvocation(done())) {
            while (returned < byReturn.size() && byReturn.get(returned).returned() < operation.invoked()) {
                newest = Math.max(newest, byReturn.get(returned).knownAfter());
                returned++;
            }
            int least = operation.kind().writes() ? newest + 1 : newest;
            if (operation.version() < least && operation.kind() != Kind.LOOK) {
                violated("a %s saw version %d although version %d was there before it began"
                        .formatted(operation.kind(), operation.version(), newest));
            }
        }
    }

    /** Versions only grow, so a rejection is wrong if the expected version still existed after it. */
    private void refusals() {
        TreeMap<Long, Integer> oldestFrom = new TreeMap<>(); // of all operations that begin then or later
        int oldest = Integer.MAX_VALUE;
        for (RegisterOperation operation : byInvocation(done()).reversed()) {
            if (operation.kind() != Kind.LOOK) {
                int found = operation.kind().writes() ? operation.version() - 1 : operation.version();
                oldest = Math.min(oldest, found);
                oldestFrom.put(operation.invoked(), oldest);
            }
        }
        for (RegisterOperation refused : operations) {
            if (refused.outcome() != Outcome.REFUSED) {
                continue;
            }
            Map.Entry<Long, Integer> later = oldestFrom.higherEntry(refused.returned());
            boolean stillThere = later != null && later.getValue() <= refused.expected();
            if (stillThere || earliestChange(refused.expected()) > refused.returned()) {
                violated("a compare-and-set with version %d was refused although that was the version all the time"
                        .formatted(refused.expected()));
            }
        }
    }

    /** The earliest time at which a version can have been replaced. */
    private long earliestChange(int version) {
        Optional<RegisterOperation> known =
                Optional.ofNullable(valueOf.get(version + 1)).map(writerOf::get);
        if (known.isPresent()) {
            return known.get().invoked();
        }
        return operations.stream()
                .filter(operation -> operation.outcome() == Outcome.UNKNOWN)
                .filter(operation -> !versionOf.containsKey(operation.value())) // otherwise it made another version
                .filter(operation -> operation.kind() == Kind.WRITE || operation.expected() == version)
                .mapToLong(RegisterOperation::invoked)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private List<RegisterOperation> done() {
        return operations.stream().filter(RegisterOperation::isDone).toList();
    }

    private static List<RegisterOperation> byInvocation(List<RegisterOperation> operations) {
        return operations.stream()
                .sorted(Comparator.comparingLong(RegisterOperation::invoked))
                .toList();
    }
}
