package io.arkeeper.core.life;

/** What must never happen to an ensemble. */
@SuppressWarnings("serial") // it is never serialised
final class Violation extends RuntimeException {

    @SuppressWarnings("AnnotateFormatMethod") // core has no dependency for that annotation
    Violation(String format, Object... arguments) {
        super(format.formatted(arguments), null, false, false);
    }
}
