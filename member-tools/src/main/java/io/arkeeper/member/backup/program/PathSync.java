package io.arkeeper.member.backup.program;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.backup.PathDifference;
import io.arkeeper.core.backup.PathDifferences;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.TreeSize;
import io.arkeeper.member.backup.program.PathChange.Kind;
import io.arkeeper.member.backup.program.PathComparison.Source;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * Makes a subtree of a running ensemble equal to a {@link WantedTree}, for {@code import} and {@code restore --path}: it
 * plans, checks the limits, writes as the superuser, and compares again.
 */
final class PathSync {

    static final int SHOWN = 50;

    private static final int PER_LINE = 1000;
    private static final int NAMED = 5;
    private static final int HIGH_COUNTER = 3 << 29;

    /**
     * @param later see {@link PathComparison#plan}
     * @param otherVersions the znodes that will not get their data version
     */
    record Planned(PathPlan plan, ToIntFunction<String> later, List<String> otherVersions) {}

    private final ProgramRequest request;
    private final Dialogue dialogue;
    private final ZooKeeper live;
    private final PathRequests requests;
    private final String path;
    private final Source source;

    PathSync(ProgramRequest request, Dialogue dialogue, ZooKeeper live, WantedTree wanted, String path, Source source)
            throws KeeperException, InterruptedException {
        this.request = request;
        this.dialogue = dialogue;
        this.live = live;
        this.requests = PathRequests.to(live, wanted, Integer.parseInt(request.required("requestBytes")));
        this.path = path;
        this.source = source;
    }

    static IOException unreadable(KeeperException e) {
        return new IOException(
                "the ensemble cannot be read (%s), nothing was changed; run the command again"
                        .formatted(e.getMessage()),
                e);
    }

    PathComparison compare() throws KeeperException, InterruptedException {
        return PathComparison.of(requests.backup(), live, path, source);
    }

    Planned plan(PathComparison comparison, ToIntFunction<String> later) throws KeeperException, InterruptedException {
        PathKinds kinds;
        try {
            kinds = new PathKinds(
                    requests,
                    comparison,
                    new LiveKinds(request.control()).of(comparison.recreated().keySet()));
        } catch (IOException e) {
            throw KeeperException.create(Code.CONNECTIONLOSS, "the kinds of znodes: " + e.getMessage());
        }
        PathPlan plan = kinds.addTo(comparison.plan(later));
        if (source != Source.FILE) {
            plan = new PathQuotas(requests.backup(), live).addTo(plan, path);
        }
        List<String> otherVersions = new ArrayList<>();
        return new Planned(requests.possible(plan, otherVersions::add), later, otherVersions);
    }

    /** The reasons to write nothing at all. */
    List<String> refusals(PathComparison comparison, PathPlan plan) throws KeeperException, InterruptedException {
        PathRoom room = new PathRoom(requests, plan, source.work());
        Tree.strict(request.fields())
                .child("load")
                .ifPresent(load -> room.check(load.as(TreeSize.class), comparison::listing));
        request.applications().forEach(room::check);
        if (request.isTrue("enforcesQuotas")) {
            new PathQuotas(requests.backup(), live).check(room, live);
        }
        return room.exceeded();
    }

    List<String> warnings(Planned planned) {
        List<String> warnings = new ArrayList<>();
        List<String> others = planned.otherVersions();
        if (!others.isEmpty()) {
            warnings.add("the data version of %s cannot be set, because %s. An application may depend on it"
                    .formatted(
                            first(others),
                            requests.isGuarded()
                                    ? "the data leave no room for that in a request; raise limits.requestBytes"
                                    : "the leader is plain ZooKeeper; finish the adoption, and run the command again"));
        }
        if (!requests.isGuarded()
                && planned.plan().steps().anyMatch(step -> step.seen().isPresent())) {
            warnings.add(
                    "the leader is plain ZooKeeper, so each znode is checked just before it is written; a znode that a client recreates or gives another ACL in that instant can be overwritten or deleted");
        }
        named(
                        planned,
                        step -> step.kind().creates()
                                && requests.wanted(step.path()).version() < -1)
                .map(
                        "the data version of %s has overflowed, and begins at 0 again. An application may depend on it"
                                ::formatted)
                .ifPresent(warnings::add);
        named(planned, step -> step.kind().setsCounter() && step.number() > HIGH_COUNTER)
                .map(
                        "the sequence counter of %s will be past three quarters of its range, at whose end sequential znodes are refused; reset it afterwards, see docs/connect.md#sequence-counters"
                                ::formatted)
                .ifPresent(warnings::add);
        return warnings;
    }

    private static Optional<String> named(Planned planned, Predicate<PathChange> concerned) {
        List<String> paths =
                planned.plan().steps().filter(concerned).map(PathChange::path).toList();
        return paths.isEmpty() ? Optional.empty() : Optional.of(first(paths));
    }

    static String first(List<String> paths) {
        return String.join(", ", paths.subList(0, Math.min(NAMED, paths.size())))
                + (paths.size() > NAMED ? " and %d more".formatted(paths.size() - NAMED) : "");
    }

    /** @throws IOException unless the subtree is as planned afterwards; the differences have been shown then */
    void write(Planned planned) throws IOException, InterruptedException {
        List<PathChange> changes = planned.plan().changes();
        Map<PathChange, Code> refused = new PathWriter(requests, live, dialogue.watchForEnd()).write(changes, path);
        if (!refused.isEmpty()) {
            show(
                    List.copyOf(refused.keySet()),
                    change -> new PathDifference(
                            PathDifference.Kind.FAILED,
                            change.path(),
                            "cannot %s: %s".formatted(change, refused.get(change))),
                    SHOWN);
            throw new IOException(
                    "%d of %d changes were not made, first at %s; %s. Run the command again to see what still differs"
                            .formatted(
                                    refused.size(),
                                    changes.size(),
                                    refused.keySet().iterator().next().path(),
                                    cause(refused.values())));
        }
        prove(planned);
    }

    /** Clients may add znodes meanwhile, and ZooKeeper may delete containers and TTL nodes. */
    private void prove(Planned written) throws IOException, InterruptedException {
        PathPlan left;
        try {
            left = plan(compare(), written.later()).plan();
        } catch (KeeperException e) {
            throw new IOException(
                    "the changes were made, but the result cannot be read (%s); run the command again"
                            .formatted(e.getMessage()),
                    e);
        }
        List<PathDifference> added = new ArrayList<>();
        List<PathDifference> differing = new ArrayList<>();
        for (PathChange change : left.changes()) {
            String each = change.path();
            if (change.kind() == Kind.DELETE) {
                added.add(new PathDifference(
                        PathDifference.Kind.KEPT,
                        each,
                        each + " is not in the backup, but stays because a client has used it meanwhile"));
            } else if (change.kind() != Kind.CREATE
                    || !requests.wanted(each).kind().expires()) {
                differing.add(new PathDifference(PathDifference.Kind.FAILED, each, "still to do: " + change));
            }
        }
        Set<String> named =
                written.plan().obstacles().stream().map(PathDifference::path).collect(Collectors.toSet());
        left.obstacles().stream()
                .filter(obstacle -> !named.contains(obstacle.path()))
                .forEach(differing::add);
        show(added, Function.identity(), SHOWN);
        show(differing, Function.identity(), SHOWN);
        if (!differing.isEmpty()) {
            throw new IOException(
                    "the changes were made, but %s differs from the %s; stop the clients that change it, and run the command again"
                            .formatted(differing.getFirst().path(), source == Source.FILE ? "file" : "backup"));
        }
    }

    private static String cause(Collection<Code> codes) {
        if (codes.contains(Code.CONNECTIONLOSS) || codes.contains(Code.SESSIONEXPIRED)) {
            return "the connection to the member was lost, so some of them may have been made";
        }
        if (codes.contains(PathWriter.COUNTER_BEHIND)) {
            return "the leader is plain ZooKeeper, which cannot advance a sequence counter so far, and numbers are issued again until then:"
                    + " finish the adoption";
        }
        if (codes.contains(Code.INVALIDACL)) {
            return "an ACL has a scheme that this ensemble lacks: set applications, auth.users or auth.kerberos for sasl, and tls for x509";
        }
        return codes.contains(Code.QUOTAEXCEEDED)
                ? "a quota is used up: raise it"
                : "a znode that a client changed meanwhile keeps that change";
    }

    /** In parts, because the heap already holds a whole tree. */
    <T> void show(List<T> all, Function<T, PathDifference> difference, int limit) throws IOException {
        int shown = Math.min(limit, all.size());
        for (int from = 0; from < shown; from += PER_LINE) {
            int to = Math.min(from + PER_LINE, shown);
            PathDifferences part = new PathDifferences(
                    all.subList(from, to).stream().map(difference).toList(), to == shown ? all.size() - shown : 0);
            dialogue.send(ProgramLine.Kind.DIFFERENCES, JSON.std.asString(part.toMap()));
        }
    }
}
