package io.arkeeper.member.config;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.Topology;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The wanted ensemble. A mounted file that cannot be used changes nothing. */
public final class WantedTopology implements Supplier<Topology> {

    private static final Logger LOG = LoggerFactory.getLogger(WantedTopology.class);

    private final Topology first;
    private final ServersFile serversFile;

    public WantedTopology(MemberSettings settings) {
        this.first = settings.topology();
        this.serversFile = new ServersFile(settings.config());
    }

    @Override
    public Topology get() {
        try {
            return serversFile.applyTo(first);
        } catch (InvalidSetting e) {
            LOG.warn(
                    "{}; continuing with servers={} and observers={}",
                    e.getMessage(),
                    first.servers(),
                    first.observers());
            return first;
        }
    }
}
