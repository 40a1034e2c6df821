package io.arkeeper.member.status;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Set;
import java.util.stream.Stream;

/** Finds threads that wait for the file system. ZooKeeper writes some files under locks, and no code of ours is near those calls. */
final class FileCalls {

    /** Without the streams, with which a thread also waits for a pipe. A restart does help against a blocked standard output. */
    private static final Set<String> FILE_CLASSES = Set.of(
            "java.io.FileDescriptor",
            "java.io.RandomAccessFile",
            "java.io.UnixFileSystem",
            "sun.nio.ch.UnixFileDispatcherImpl",
            "sun.nio.fs.UnixNativeDispatcher");

    private FileCalls() {}

    /** Whether a thread of this process is inside a call of the file system right now. */
    static boolean isAnyOpen() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 1))
                .map(ThreadInfo::getStackTrace)
                .flatMap(Stream::of)
                .anyMatch(top -> top.isNativeMethod() && FILE_CLASSES.contains(top.getClassName()));
    }
}
