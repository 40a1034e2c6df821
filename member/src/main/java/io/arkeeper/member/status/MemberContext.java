package io.arkeeper.member.status;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Topology;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.peers.PeerQuestions;
import io.arkeeper.member.peers.PeerReport;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * What each phase of a member works with. It exists once for a member, and any thread may use all of it.
 *
 * @param topology the ensemble that the ConfigMap wants now
 * @param questions asks the other members
 */
public record MemberContext(
        MemberSettings settings,
        CurrentStatus status,
        StopRequest stop,
        Supplier<Topology> topology,
        PeerQuestions questions) {

    public MemberIdentity self() {
        return settings.identity();
    }

    /** Asks the wanted voters and the members of the configuration. */
    public SortedMap<MemberId, PeerReport> reports() {
        return questions.reports(withConfigured(topology.get().wanted()));
    }

    /** The other voters and observers that are wanted or in the configuration. */
    public Set<MemberId> others() {
        Set<MemberId> ids = withConfigured(topology.get().wantedConfig().seats().keySet());
        ids.remove(self().id());
        return ids;
    }

    private Set<MemberId> withConfigured(Collection<MemberId> wanted) {
        Set<MemberId> ids = new TreeSet<>(wanted);
        status.get().config().map(config -> config.seats().keySet()).ifPresent(ids::addAll);
        return ids;
    }
}
