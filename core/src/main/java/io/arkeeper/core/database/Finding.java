package io.arkeeper.core.database;

/**
 * A place in a file that is not as it was written.
 *
 * @param file its name
 * @param offset bytes from its start
 * @param what one clause: what is wrong there
 */
public record Finding(String file, long offset, String what, Kind kind) implements LogPart {

    public enum Kind {
        /** An interruption leaves this; no acknowledged write is affected. */
        REMARK,
        /** Bytes were changed, or a file or transactions are missing. */
        DAMAGE,
        /** The volume failed to return the file's bytes. */
        READ_ERROR,
        /** A copy of a file, or a file in the wrong folder. Moving it is the remedy, and loses nothing. */
        STRAY_FILE
    }

    public static Finding damage(String file, long offset, String what) {
        return new Finding(file, offset, what, Kind.DAMAGE);
    }

    public static Finding readError(String file, long offset, String error) {
        return new Finding(file, offset, "it cannot be read further (%s)".formatted(error), Kind.READ_ERROR);
    }

    public boolean isDamage() {
        return kind != Kind.REMARK;
    }

    /** Whether a second reading has found the same. The words about a damaged record count the records behind it. */
    public boolean repeats(Finding earlier) {
        return file.equals(earlier.file) && offset == earlier.offset && (offset > 0 || what.equals(earlier.what));
    }

    /** This finding as damage, for a reason that the file alone does not show. */
    Finding and(String reason) {
        return new Finding(file, offset, what + ", and " + reason, isDamage() ? kind : Kind.DAMAGE);
    }

    @Override
    public String toString() {
        return "%s at byte %d: %s".formatted(file, offset, what);
    }
}
