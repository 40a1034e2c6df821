package io.arkeeper.systemtest.power;

/**
 * A moment in a member's work on its files.
 *
 * @param name a pattern of the shell for the file's name without its folder; for a rename, the new name
 * @param skipped how many such calls pass first
 */
public record Breakpoint(Call call, String name, int skipped) {

    /** The calls of the C library at which a member can stop. */
    public enum Call {
        BEFORE_READ,
        BEFORE_WRITE,
        BEFORE_RENAME,
        AFTER_RENAME,
        AFTER_DELETE
    }

    /** At the first such call. */
    public Breakpoint(Call call, String name) {
        this(call, name, 0);
    }
}
