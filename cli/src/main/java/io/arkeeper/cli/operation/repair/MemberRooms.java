package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import io.arkeeper.core.recovery.RepairRoom;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TreeSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks that each member has room for its part of a repair, before the first one changes anything. Each method throws a
 * {@link CommandFailure} that names all members without room.
 */
public record MemberRooms(Ensemble client, Listener listener) {

    void requireForRecovery(MemberReport chosen, List<MemberReport> others) {
        RepairRoom room = ask(chosen, RepairRoom.PATH + "?" + RepairRoom.OF_CHOSEN);
        List<String> problems = new ArrayList<>();
        room.refusal().or(room::recoveryRefusal).ifPresent(why -> problems.add(problem(chosen, why)));
        problems.addAll(problems(others, room.snapshotBytes()));
        MemberCopies.refuse(problems);
        room.recoveryWarning().ifPresent(why -> listener.warning(chosen.name() + ": " + why));
    }

    /**
     * Both sizes of the tree are upper bounds: the member's own counts its logs, and the others' is not compressed.
     *
     * @param ofOthers the tree of another member that serves
     */
    void requireForResync(MemberReport member, Supplier<Optional<TreeSize>> ofOthers) {
        MemberCopies.refuse(Optional.of(ask(member))
                .filter(room -> room.refusalOf(room.treeBytes()).isPresent())
                .flatMap(room ->
                        room.refusalOf(ofOthers.get().map(TreeSize::storedBytes).orElse(0L)))
                .map(why -> List.of(problem(member, why)))
                .orElse(List.of()));
    }

    /** @param source has replayed the backup onto its volume, and writes another snapshot once it leads */
    public void requireForRestore(MemberReport source, List<MemberReport> all) {
        MemberCopies.refuse(problems(all, ask(source).restoredBytes()));
    }

    private List<String> problems(List<MemberReport> members, long snapshotBytes) {
        return members.stream()
                .flatMap(member -> ask(member).refusalOf(snapshotBytes).stream().map(why -> problem(member, why)))
                .toList();
    }

    private static String problem(MemberReport member, String why) {
        return "%s: %s. Nothing was changed".formatted(member.name(), why);
    }

    private RepairRoom ask(MemberReport member) {
        return ask(member, RepairRoom.PATH);
    }

    private RepairRoom ask(MemberReport member, String path) {
        HttpGet.Answer answer =
                client.getControl(member.name(), Ensemble.controlPort(member), path, MemberDisks.TO_READ_A_DISK);
        String failure = answer.body().strip();
        try {
            if (answer.isSuccess()) {
                return Tree.of("room", JsonText.parse(answer.body())).as(RepairRoom.class);
            }
        } catch (IOException | UnusableContent e) {
            failure = e.getMessage();
        }
        throw new CommandFailure(
                ExitCode.NOT_RUNNING,
                "%s does not tell whether its volumes have room (%s); run the same command again. Nothing was changed"
                        .formatted(member.name(), failure));
    }
}
