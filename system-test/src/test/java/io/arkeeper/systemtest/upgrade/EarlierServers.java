package io.arkeeper.systemtest.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Three servers of an earlier version, which a {@link VolumeHistory} names by their ordinals. */
interface EarlierServers {

    List<Integer> ALL = List.of(0, 1, 2);

    /** Starts them, and waits until they serve. */
    void start(List<Integer> some) throws IOException;

    /** Sends SIGKILL, and waits. They stay down. */
    void kill(List<Integer> some);

    /** Waits until there is one. */
    int leader();

    ProcessHandle process(int server);

    String clients(int server);

    /** Of all its processes. */
    String output(int server) throws IOException;

    Path volume(int server);

    /** Empties the volume of a server that is down. */
    void wipe(int server) throws IOException;
}
