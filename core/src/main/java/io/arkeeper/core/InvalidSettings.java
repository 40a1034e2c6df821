package io.arkeeper.core;

import java.util.List;

/** All problems of a configuration, so that they can be corrected together. */
public final class InvalidSettings extends IllegalArgumentException {

    private final List<String> problems;

    /** @param problems the sentences, at least one, in the order of the output */
    public InvalidSettings(List<String> problems) {
        super(String.join("\n", problems));
        this.problems = List.copyOf(problems);
    }

    public List<String> problems() {
        return problems;
    }
}
