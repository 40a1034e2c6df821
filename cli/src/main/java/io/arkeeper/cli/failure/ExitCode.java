package io.arkeeper.cli.failure;

/** The command's exit codes. Each command's help documents them, and their meaning never changes. */
public final class ExitCode {

    public static final int OK = 0;
    public static final int UNEXPECTED = 1; // a bug of Arkeeper's
    public static final int BAD_INPUT = 2; // picocli's own code for bad usage
    public static final int NO_SPARE = 3;
    public static final int NO_QUORUM = 4;
    public static final int NOT_RUNNING = 5;
    public static final int ALREADY_RUNNING = 6;
    public static final int CANNOT_RUN_HERE = 7;
    public static final int MEMBER_FAILED = 8;
    public static final int WRITE_MISSING = 9;
    public static final int TOO_LATE = 10;
    public static final int NOT_VERIFIED = 11;
    public static final int DENIED = 12;
    public static final int REGISTRY_FAILED = 13;
    public static final int CLUSTER_FAILED = 14;
    public static final int CLUSTER_DENIED = 15;
    public static final int CLUSTER_UNFIT = 16;
    public static final int AFFECTED = 17; // an advisory concerns the bundle
    public static final int BACKUP_FAILED = 18;

    private ExitCode() {}
}
