package io.arkeeper.core;

import java.util.Arrays;
import java.util.Optional;

/**
 * Why a member's process ended, for {@code kubectl describe pod} and for programs. The numbers are documented and never change
 * their meaning.
 */
public enum MemberExit {
    OK(0, "clean stop", "clean stop"),
    UNEXPECTED(1, "unexpected failure", "an unexpected failure: a bug in Arkeeper, with a stack trace in the log"),
    BAD_CONFIGURATION(2, "bad configuration", "the configuration cannot be used"),
    FOREIGN_DISK(3, "foreign disk", "the disk belongs to another member, or to another ensemble than the others"),
    DISK_FULL(4, "disk full", "the disk is full"),
    DISK_NOT_WRITABLE(5, "disk not writable", "the data directory cannot be written"),
    DATABASE_UNREADABLE(6, "database unreadable", "a transaction log or snapshot is damaged"),
    PORT_IN_USE(7, "port in use", "a port or address cannot be bound"),
    DISK_IN_USE(8, "disk in use by another process", "another process uses the same disk");

    private final int number;
    private final String summary;
    private final String meaning;

    MemberExit(int number, String summary, String meaning) {
        this.number = number;
        this.summary = summary;
        this.meaning = meaning;
    }

    /** The failure with this exit code, if it is one that a restart will not fix. */
    public static Optional<MemberExit> permanentFailure(int number) {
        return Arrays.stream(values())
                .filter(exit -> exit.number == number && exit != OK && exit != UNEXPECTED)
                .findFirst();
    }

    public int number() {
        return number;
    }

    /** A few words, for a table. */
    public String summary() {
        return summary;
    }

    /** As the manual explains it. */
    public String meaning() {
        return meaning;
    }
}
