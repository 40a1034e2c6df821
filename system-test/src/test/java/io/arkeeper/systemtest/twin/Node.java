package io.arkeeper.systemtest.twin;

import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.systemtest.bench.SupervisedServer;
import java.nio.file.Path;
import java.util.List;

/**
 * A member or a plain server, with all that a fault can hit.
 *
 * @param place its ordinal in the network
 */
record Node(String pod, int place, SupervisedServer server, List<Path> volumes, DatabaseFiles files) {}
