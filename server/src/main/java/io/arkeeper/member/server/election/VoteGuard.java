package io.arkeeper.member.server.election;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.election.Progress;
import java.util.List;
import java.util.Optional;

/** Keeps a server from electing a leader that lacks committed transactions. No method may wait. */
public interface VoteGuard {

    /** Leaves each election to ZooKeeper. */
    VoteGuard NONE = new VoteGuard() {
        @Override
        public EnsembleConfig newestConfig() {
            return EnsembleConfig.of(0, List.of());
        }

        @Override
        public void heard(MemberId voter, Progress candidate) {}

        @Override
        public void forgetVotes() {}

        @Override
        public boolean counts(Progress own, Progress candidate) {
            return true;
        }

        @Override
        public Optional<Long> usedEpoch() {
            return Optional.empty();
        }
    };

    /** A committed configuration. It replaces the server's before an election if its version is higher. */
    EnsembleConfig newestConfig();

    /** A voter that is electing has proposed a candidate. */
    void heard(MemberId voter, Progress candidate);

    /** What the voters have proposed so far is out of date. */
    void forgetVotes();

    /** Whether a vote for this candidate counts now. A vote that does not is judged again later. */
    boolean counts(Progress own, Progress candidate);

    /** An epoch that the next one must be above, although no volume may know of it. */
    Optional<Long> usedEpoch();
}
