package io.arkeeper.core.life;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.election.Progress;
import io.arkeeper.core.election.RecordGuard;
import io.arkeeper.core.forming.Forming;
import io.arkeeper.core.forming.NewEnsemble;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.core.start.StartDecision;
import io.arkeeper.core.start.StartDecision.Form;
import io.arkeeper.core.start.StartDecision.Join;
import io.arkeeper.core.start.StartDecision.Restart;
import io.arkeeper.core.start.StartDecision.ServerConfig;
import io.arkeeper.core.start.StartDecision.SetAside;
import io.arkeeper.core.start.StartDecision.Wait;
import io.arkeeper.core.start.Starting;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Rules that look reasonable and break a promise. They prove that the search can fail. */
enum FlawedRules implements Rules {
    /** Forms as soon as a majority is known to be empty. */
    A_MAJORITY_FORMS {
        @Override
        public StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
            boolean isMajority =
                    2 * (answered(answers).count() + 1) > starting.topology().servers();
            return isMajority ? SILENCE_MEANS_EMPTY.decide(starting, answers) : starting.decide(answers);
        }
    },
    /** Takes a name that does not resolve for a pod that was never there. */
    SILENCE_MEANS_EMPTY {
        @Override
        public StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
            SortedMap<MemberId, PeerStatement> assumed = new TreeMap<>(answers);
            int servers = starting.topology().servers();
            assumed.replaceAll((_, peer) -> peer instanceof Silent
                    ? new Answered(DiskContent.EMPTY, servers, Optional.empty(), false, Volume.id(1))
                    : peer);
            return starting.decide(assumed);
        }
    },
    /** Elects as soon as it has written the first configuration itself. */
    FORMS_IN_ONE_STEP {
        @Override
        public StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
            StartDecision decision = starting.decide(answers);
            return decision instanceof Form form ? new Form(form.newEnsemble(), Verdict.yes("at once")) : decision;
        }
    },
    /** Gives a new ensemble the id that its own volume proposes. */
    TAKES_ITS_OWN_PROPOSAL {
        @Override
        public StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
            StartDecision decision = FORMS_IN_ONE_STEP.decide(starting, answers);
            return decision instanceof Form(var agreed, var mayElect)
                    ? new Form(new NewEnsemble(agreed.config(), starting.own().ensemble()), mayElect)
                    : decision;
        }
    },
    /** As ZooKeeper with {@code db.autocreate=true}. */
    EMPTY_VOLUMES_VOTE {
        @Override
        public boolean letsEmptyVolumesVote() {
            return true;
        }
    },
    /** Starts with its data, whichever ensemble the others serve. */
    IGNORES_OTHER_ENSEMBLES {
        @Override
        public StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
            return starting.decide(starting.restarts() ? new TreeMap<>() : answers);
        }
    },
    /** A voter takes its data for outdated if a member of its configuration serves a new ensemble. */
    GIVES_WAY_TO_A_NEW_ENSEMBLE {
        @Override
        public StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
            StartDecision decision = starting.decide(answers);
            return decision instanceof Wait
                            && starting.restarts()
                            && answered(answers).anyMatch(Answered::serving)
                    ? new SetAside("another ensemble serves")
                    : decision;
        }
    },
    /** A member that was removed joins with the newest configuration of the others, although its own is newer. */
    FORGETS_ITS_REMOVAL {
        @Override
        public StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
            StartDecision decision = starting.decide(answers);
            Optional<EnsembleConfig> theirs = answered(answers)
                    .flatMap(answer -> answer.config().stream())
                    .max(Comparator.comparingLong(EnsembleConfig::version));
            return decision instanceof Join join && theirs.isPresent()
                    ? new Join(ServerConfig.of(theirs.get()), join.ensemble())
                    : decision;
        }
    },
    /** Asks only the members of the values, and so misses those that {@code kubectl scale} has added. */
    ASKS_ONLY_THE_VALUES {
        @Override
        public StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
            DiskFinding own = starting.own();
            SortedMap<MemberId, PeerStatement> asked = new TreeMap<>(answers);
            asked.keySet().retainAll(Forming.concerned(own, starting.topology()));
            return new Starting(
                            starting.self(), own, starting.hasDatabase(), starting.topology(), new Scale.Unknown(""))
                    .decide(asked);
        }
    },
    /** Restarts with the configuration on its volume, although a peer has a newer one. */
    KEEPS_AN_OLD_CONFIGURATION {
        @Override
        public StartDecision decide(Starting starting, SortedMap<MemberId, PeerStatement> answers) {
            StartDecision decision = starting.decide(answers);
            return decision instanceof Restart(var config, var reason)
                    ? new Restart(ServerConfig.of(config.first()), reason)
                    : decision;
        }
    },
    /** Goes on leading, whatever it hears of the members that do not follow. */
    NEVER_GIVES_WAY {
        @Override
        public boolean looksForRivals() {
            return false;
        }
    },
    /** Only a member that would lead looks at the record, so one that has forgotten it gets the votes of old volumes. */
    ONLY_THE_LEADER_IS_GUARDED {
        @Override
        public boolean counts(RecordGuard guard, Progress own, Progress candidate) {
            return !own.equals(candidate) || guard.counts(own, candidate);
        }
    },
    /** Members go on as soon as a quorum has answered. */
    IGNORES_THE_RECORD {
        @Override
        public boolean counts(RecordGuard guard, Progress own, Progress candidate) {
            return true;
        }
    },
    /** Members wait for the record, also when each voter has answered. */
    WAITS_FOREVER {
        @Override
        public boolean counts(RecordGuard guard, Progress own, Progress candidate) {
            return candidate.reaches(guard.record().progress());
        }
    },
    /** After a loss, the next epoch follows that of the old volumes. */
    USES_AN_EPOCH_AGAIN {
        @Override
        public Optional<Long> usedEpoch(RecordGuard guard) {
            return Optional.empty();
        }
    };

    private static Stream<Answered> answered(SortedMap<MemberId, PeerStatement> answers) {
        return answers.values().stream().filter(Answered.class::isInstance).map(Answered.class::cast);
    }
}
