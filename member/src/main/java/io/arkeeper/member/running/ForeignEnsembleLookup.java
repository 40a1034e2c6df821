package io.arkeeper.member.running;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Topology;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.member.peers.PeerQuestions;
import io.arkeeper.member.server.admission.ForeignEnsembles;
import io.arkeeper.member.status.CurrentStatus;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberStatus;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognises members of other ensembles by their names and by their answers. It asks them again each time, and briefly,
 * because the server holds up other members while it waits.
 */
final class ForeignEnsembleLookup implements ForeignEnsembles {

    private static final Logger LOG = LoggerFactory.getLogger(ForeignEnsembleLookup.class);

    private final CurrentStatus status;
    private final Supplier<Topology> topology;
    private final PeerQuestions questions;

    ForeignEnsembleLookup(MemberContext context) {
        this.status = context.status();
        this.topology = context.topology();
        this.questions = context.questions();
    }

    @Override
    public boolean isForeign(MemberId id) {
        PeerStatement statement = questions.askBriefly(Set.of(id)).get(id);
        return statement != null && isForeign(id, statement);
    }

    private boolean isForeign(MemberId id, PeerStatement peer) {
        MemberStatus now = status.get();
        return peer.holdsDataOfOtherEnsembleThan(now.ensemble())
                || (now.ensemble().isPresent()
                        && peer.waitsWithDataWithoutIdentity()
                        && now.config().filter(config -> !config.has(id)).isPresent());
    }

    @Override
    public boolean isForeignConfig(long version) {
        Set<MemberId> ids = new TreeSet<>(topology.get().wantedConfig().seats().keySet());
        status.get().config().map(EnsembleConfig::seats).ifPresent(seats -> ids.addAll(seats.keySet()));
        List<Map.Entry<MemberId, PeerStatement>> knowing = questions.askBriefly(ids).entrySet().stream()
                .filter(peer -> knows(peer.getValue(), version))
                .toList();
        boolean holdsData = status.get().content().equals(Optional.of(DiskContent.DATA));
        boolean alone = !knowing.isEmpty()
                && knowing.stream()
                        .allMatch(peer -> isForeign(peer.getKey(), peer.getValue())
                                || (holdsData && peer.getValue().awaitsSync()));
        if (alone) {
            LOG.warn(
                    "ignores configuration 0x{}, which no member with data of this ensemble has",
                    Long.toHexString(version));
        }
        return alone;
    }

    /**
     * A pod may get an address that another pod had a moment ago, so a member of another release may connect by
     * mistake.
     */
    @Override
    public boolean isForeign(EnsembleConfig config) {
        if (topology.get().isNamedBy(config)) {
            return false;
        }
        LOG.warn(
                "ignores a vote in an election of {} and others, which are no members of this ensemble",
                config.seats().values().iterator().next().host());
        return true;
    }

    @Override
    public boolean isForeignAt(InetAddress address, MemberId expected) {
        Optional<String> otherMember = questions.at(address, expected).otherMember();
        otherMember.ifPresent(other -> LOG.warn(
                "{} is elected, but another member answers at its address {} and is not followed: {}",
                topology.get().host(expected),
                address.getHostAddress(),
                other));
        return otherMember.isPresent();
    }

    @Override
    public boolean answersAt(InetAddress address, MemberId expected) {
        return questions.inPlaintextAt(address, expected).statement() instanceof Answered;
    }

    private static boolean knows(PeerStatement peer, long version) {
        return peer instanceof Answered answered
                && answered.config()
                        .filter(config -> config.version() == version)
                        .isPresent();
    }
}
