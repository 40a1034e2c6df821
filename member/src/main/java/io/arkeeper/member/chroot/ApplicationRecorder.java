package io.arkeeper.member.chroot;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.application.Applications;
import io.arkeeper.member.auth.KnownApplications;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.server.StoredTree;
import io.arkeeper.member.server.admin.PathMaker;
import io.arkeeper.member.server.admin.RefusedRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the applications in {@link Applications#ZNODE}, so that all members and each backup know a path whose entry is removed
 * from the values. The leader writes the znode, and each member reads it. A removed entry ends when its path is deleted.
 */
public final class ApplicationRecorder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationRecorder.class);

    private final Supplier<Optional<StoredTree>> tree;
    private final KnownApplications applications;
    private final PathMaker paths;
    private final Loop loop = new Loop("applications", Duration.ofSeconds(1), this::turn);

    /** @param tree empty unless this member serves */
    public ApplicationRecorder(Supplier<Optional<StoredTree>> tree, KnownApplications applications, PathMaker paths) {
        this.tree = tree;
        this.applications = applications;
        this.paths = paths;
    }

    public void start() {
        loop.start();
    }

    private void turn() throws InterruptedException {
        Optional<StoredTree> served = tree.get();
        if (served.isEmpty()) {
            return;
        }
        applications.readStored(() -> znode(served.get(), Applications.ZNODE)
                .map(StoredTree.Znode::data)
                .orElse(new byte[0]));
        Applications wanted = new Applications(applications.current().applications().stream()
                .filter(each ->
                        !each.removed() || znode(served.get(), each.path()).isPresent())
                .toList());
        if (served.get().leads() && served.get().isServed() && !wanted.equals(applications.stored())) {
            try {
                paths.store(Applications.ZNODE, JSON.std.asBytes(wanted.toMap()));
            } catch (RefusedRequest | IOException e) {
                LOG.warn("could not store the applications ({}); trying again", e.getMessage());
            }
        }
    }

    private static Optional<StoredTree.Znode> znode(StoredTree tree, String path) {
        return tree.znode(path.getBytes(UTF_8));
    }

    @Override
    public void close() {
        loop.close();
    }
}
