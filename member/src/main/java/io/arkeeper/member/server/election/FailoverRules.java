package io.arkeeper.member.server.election;

import io.arkeeper.core.Failover;
import java.time.Duration;
import org.apache.zookeeper.server.quorum.QuorumPeer;

/** What the values {@code failover.*} mean for one peer. It asks the peer each time, because its ticks are set late. */
public record FailoverRules(QuorumPeer peer, Failover values) {

    public boolean detectsSilence() {
        return values.detectSilence();
    }

    /** Not where a read-only server takes over between terms, or followers ask about sessions in the name of observers. */
    public boolean holdsConnections() {
        return values.holdConnections()
                && !Boolean.getBoolean("readonlymode.enabled")
                && peer.getObserverMasterPort() <= 0;
    }

    /** The silence after which ZooKeeper itself ends a term. */
    public Duration syncTime() {
        return tick().multipliedBy(peer.getSyncLimit());
    }

    /** The silence after which members end a term. */
    public Duration silenceLimit() {
        return Failover.silenceLimit(tick(), peer.getSyncLimit());
    }

    public Duration heartbeatPeriod() {
        return Heartbeat.period(silenceLimit(), tick());
    }

    private Duration tick() {
        return Duration.ofMillis(peer.getTickTime());
    }
}
