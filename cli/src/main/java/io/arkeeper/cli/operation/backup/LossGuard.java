package io.arkeeper.cli.operation.backup;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.core.backup.Loss;
import io.arkeeper.core.backup.ProgramResults.Prepared;
import io.arkeeper.core.report.PresentData;
import java.util.Optional;

/**
 * Keeps a restore from giving up transactions that are in no backup, unless the user accepts that.
 *
 * @param present when the command began
 * @param ownZnodes how many znodes the members create themselves, which those of a new ensemble may still be doing
 */
record LossGuard(BackupMembers members, PresentData present, long ownZnodes, boolean accepted, Listener listener) {

    Optional<String> loss(Prepared result) {
        return result.unsaved().loss();
    }

    void require(Optional<String> loss) {
        if (loss.isPresent() && !accepted) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "%s, and the restore would give them up; back them up first ('arkeeper status' says what fails), or add --accept-loss. Nothing was changed"
                            .formatted(loss.get()));
        }
        loss.ifPresent(sentence -> listener.note("LOST: %s.".formatted(sentence)));
    }

    /** Clients have written during the replay and the question, and the target may have failed meanwhile. */
    void requireAgain(Prepared result) throws InterruptedException {
        PresentData now = new PresentReader(members).readAndMarkEnd();
        long saved = Math.max(now.archived(), result.unsaved().saved().orElse(-1));
        boolean stillEmpty = saved < 0
                && loss(result).isEmpty()
                && now.isEmpty(Math.max(ownZnodes, present.znodes().orElse(0L)));
        if (now.zxid() > present.zxid() && !stillEmpty) {
            require(Loss.of(saved, now.zxid(), Optional.empty()).map(Loss::sentence));
        }
    }
}
