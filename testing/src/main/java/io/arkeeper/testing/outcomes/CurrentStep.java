package io.arkeeper.testing.outcomes;

import java.nio.file.Path;
import java.util.Optional;

/** Where a test's JVM records its classes. The root POM sets both properties. */
record CurrentStep(Path folder, String variant) {

    /** Empty unless {@code scripts/test} has started Maven. */
    static Optional<CurrentStep> ofThisJvm() {
        return Optional.of(System.getProperty("outcomes.folder", ""))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> new CurrentStep(Path.of(folder), System.getProperty("outcomes.variant", "")));
    }

    TestRecord record() {
        return TestRecord.read(folder.resolve(".."));
    }
}
