package io.arkeeper.member.server;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.ServerRole;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The embedded server at one moment.
 *
 * @param leader the leader it follows, or itself
 * @param serving whether it serves clients as part of a quorum
 * @param epoch the current epoch
 * @param zxid the last transaction in its database
 * @param config the configuration it works with
 * @param proposed a later one that is in its log, and that it does not know to be committed
 * @param connections clients connected now
 * @param znodes nodes in its database
 * @param differsSince the transaction after which its data first differed from the leader's; empty if they agree
 */
public record ServerView(
        ServerRole role,
        Optional<MemberId> leader,
        boolean serving,
        OptionalLong epoch,
        OptionalLong zxid,
        EnsembleConfig config,
        Optional<EnsembleConfig> proposed,
        int connections,
        int znodes,
        OptionalLong differsSince) {

    /** Whether it is the leader and has a quorum. */
    public boolean leads() {
        return serving && role == ServerRole.LEADER;
    }
}
