package io.arkeeper.core.report;

/** An answer is not a member's report: a field is missing, or has another type or form. */
public final class UnreadableReport extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnreadableReport(String field, Object found, String expected) {
        super("%s is %s, expected %s".formatted(field, found, expected));
    }
}
