package io.arkeeper.testing.outcomes;

/**
 * How a test ended. A method or a class has an outcome of its own only if it failed or was skipped as a whole.
 *
 * @param id JUnit's unique id, which begins with that of the method and the class
 * @param name {@code CLASS} or {@code CLASS#METHOD}
 */
record Outcome(Kind kind, String id, String name, String reason) {

    enum Kind {
        PASSED,
        FAILED,
        SKIPPED
    }

    boolean isWithin(String parentId) {
        return id.startsWith(parentId);
    }
}
