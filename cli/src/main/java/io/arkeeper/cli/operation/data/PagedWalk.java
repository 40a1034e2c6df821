package io.arkeeper.cli.operation.data;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.data.DataAnswer.Origin;
import io.arkeeper.core.data.DataAnswer.Progress;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.data.DataRequest.Applied;
import io.arkeeper.core.data.DataRequest.Walk;
import io.arkeeper.core.json.Tree;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Fetches the pages of a walk over a subtree. Any serving member can give the next page once it has the zxid of the
 * page before, so the walk never sees older data than the leader had at its start.
 */
final class PagedWalk {

    private final DataMembers members;
    private final Consumer<Long> progress;
    private Walk position;
    private Optional<String> pod = Optional.empty();
    private Optional<String> ensemble;
    private long visited;

    PagedWalk(DataMembers members, String path, Consumer<Long> progress) {
        this.members = members;
        this.progress = progress;
        Tree state = members.read(new DataRequest.State()).fields();
        this.position = new Walk(path, state.as(Applied.class), Optional.empty());
        this.ensemble = state.as(Origin.class).ensemble();
    }

    boolean hasNext() {
        return pod.isEmpty() || position.after().isPresent();
    }

    Tree next(Function<Walk, DataRequest> request) {
        DataMembers.Reply reply = members.readAnywhere(request.apply(position), pod);
        Tree page = reply.fields();
        Progress step = page.as(Progress.class);
        position = new Walk(position.path(), page.as(Applied.class), step.next());
        pod = Optional.of(reply.pod());
        Optional<String> answering = page.as(Origin.class).ensemble();
        if (ensemble.isPresent() && answering.isPresent() && !ensemble.equals(answering)) {
            throw new CommandFailure(
                    ExitCode.MEMBER_FAILED,
                    "the ensemble's data was replaced during the walk, as by a restore; try again");
        }
        ensemble = answering.or(() -> ensemble);
        visited += step.visited();
        progress.accept(visited);
        return page;
    }

    long visited() {
        return visited;
    }
}
