package io.arkeeper.cli.operation.history;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.text.ShellWord;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.history.RestorePoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes the {@code restore} command that undoes a change.
 *
 * @param program how the user starts Arkeeper
 * @param target the release's name and the options that select it
 * @param source the options that select the backup, not quoted yet
 */
public record UndoCommand(String program, String target, List<String> source) {
    /** For the ensemble's own backup. */
    public static UndoCommand of(String program, Ensemble ensemble) {
        return new UndoCommand(program, ensemble.name() + ensemble.options(), List.of());
    }

    /** @param namesTimeline whether the backup has several, which can have the same zxid */
    String of(RestorePoint point, boolean namesTimeline) {
        List<String> words = new ArrayList<>(List.of("--path", point.path(), "--at", Zxid.text(point.zxid())));
        if (namesTimeline) {
            words.addAll(List.of("--timeline", Integer.toString(point.timeline())));
        }
        words.addAll(source);
        return "%s restore %s %s"
                .formatted(program, target, words.stream().map(ShellWord::of).collect(Collectors.joining(" ")));
    }
}
