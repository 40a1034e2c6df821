package io.arkeeper.member.server.peer;

import io.arkeeper.member.server.admission.PeerAdmission;
import io.arkeeper.member.server.admission.PeerTlsChoice;
import io.arkeeper.member.server.election.FailoverRules;
import io.arkeeper.member.server.election.QuorumWait;
import io.arkeeper.member.server.election.Voters;
import io.arkeeper.member.server.hold.HeldConnections;
import io.arkeeper.member.server.hold.Term;
import io.arkeeper.member.server.store.NeededThreads;
import io.arkeeper.member.server.term.CurrentTerm;
import org.apache.zookeeper.server.quorum.QuorumPeer;

/** What the member adds to a quorum peer, and what lives as long as the peer does. Leaders and learners live for one term. */
public record PeerParts(
        PeerOptions options,
        PeerAdmission admission,
        PeerTlsChoice tls,
        FailoverRules rules,
        QuorumWait quorumWait,
        CurrentTerm<Term> term,
        HeldConnections held,
        NeededThreads threads) {

    /** @param peer is only kept, so its constructor may call this */
    public static PeerParts of(QuorumPeer peer, PeerOptions options) {
        FailoverRules rules = new FailoverRules(peer, options.failover(), new Voters());
        CurrentTerm<Term> term = new CurrentTerm<>();
        return new PeerParts(
                options,
                new PeerAdmission(
                        options.foreign(),
                        options.security(),
                        options.context().blockedMembers(),
                        options.context().fenced()),
                new PeerTlsChoice(options.security()),
                rules,
                new QuorumWait(peer),
                term,
                new HeldConnections(rules, options.context().confinement(), term),
                new NeededThreads(options.failures()));
    }
}
