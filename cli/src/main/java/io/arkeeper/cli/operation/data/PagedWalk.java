package io.arkeeper.cli.operation.data;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Tree;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Fetches the pages of a walk over a subtree. Any serving member can give the next page once it has the zxid of the
 * page before, so the walk never sees older data than the leader had at its start.
 */
final class PagedWalk {

    private final DataMembers members;
    private final String route;
    private final String path;
    private final Consumer<Long> progress;
    private Tree last;
    private Optional<String> pod = Optional.empty();
    private Optional<String> ensemble;
    private long visited;

    PagedWalk(DataMembers members, String route, String path, Consumer<Long> progress) {
        this.members = members;
        this.route = route;
        this.path = path;
        this.progress = progress;
        this.last = members.read("state", Map.of()).fields();
        this.ensemble = last.text("ensemble");
    }

    boolean hasNext() {
        return pod.isEmpty() || last.has("next");
    }

    Tree next(Map<String, Object> request) {
        DataMembers.Reply page = members.readAnywhere(
                route,
                new FieldWriter()
                        .putAll(request)
                        .put("path", path)
                        .put("zxid", last.requiredText("zxid"))
                        .put("after", last.text("next"))
                        .toMap(),
                pod);
        last = page.fields();
        pod = Optional.of(page.pod());
        Optional<String> answering = last.text("ensemble");
        if (ensemble.isPresent() && answering.isPresent() && !ensemble.equals(answering)) {
            throw new CommandFailure(
                    ExitCode.MEMBER_FAILED,
                    "the ensemble's data was replaced during the walk, as by a restore; try again");
        }
        ensemble = answering.or(() -> ensemble);
        visited += last.requiredNumber("visited");
        progress.accept(visited);
        return last;
    }

    long visited() {
        return visited;
    }
}
