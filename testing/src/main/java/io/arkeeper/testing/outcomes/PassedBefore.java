package io.arkeeper.testing.outcomes;

import static java.util.stream.Collectors.toUnmodifiableSet;

import java.util.Optional;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Leaves out the methods that have passed in any step of the record. */
public final class PassedBefore implements PostDiscoveryFilter {

    private final Set<String> passed;

    public PassedBefore() {
        this(CurrentStep.ofThisJvm());
    }

    PassedBefore(Optional<CurrentStep> step) {
        passed = step.stream()
                .flatMap(current -> current.record().passedMethods(current.variant()))
                .collect(toUnmodifiableSet());
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(!passed.contains(test.getUniqueId().toString()));
    }
}
