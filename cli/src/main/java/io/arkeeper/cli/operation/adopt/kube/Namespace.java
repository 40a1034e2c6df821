package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.AccessReview;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.core.json.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The objects of one namespace.
 *
 * @param timeout of each wait
 */
record Namespace(Cluster cluster, String name, Duration timeout) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    Optional<Tree> get(Kind kind, String object) {
        return cluster.get(path(kind, object));
    }

    List<Tree> list(Kind kind) {
        return cluster.list(kind.path(name));
    }

    List<Tree> list(Kind kind, String labels) {
        return cluster.list(kind.path(name) + "?labelSelector=" + labels.replace("=", "%3D"));
    }

    Tree create(Kind kind, Map<String, ?> object) {
        return cluster.post(kind.path(name), object);
    }

    void createIfMissing(Kind kind, Map<String, ?> object) {
        if (get(kind, Trees.name(Tree.of(kind.resource(), object))).isEmpty()) {
            create(kind, object);
        }
    }

    /** Why the API server would not create this object. */
    Optional<String> refusal(Kind kind, Map<String, ?> object) {
        try {
            cluster.post(kind.path(name) + "?dryRun=All", object);
            return Optional.empty();
        } catch (ClusterFailure e) {
            if (e.kind() == ClusterFailure.Kind.UNREACHABLE) {
                throw e;
            }
            return Optional.of(e.getMessage());
        }
    }

    Tree patch(Kind kind, String object, Map<String, ?> change) {
        return cluster.patch(path(kind, object), change);
    }

    /** What the object would be after a change, which is not made. */
    Tree tryPatch(Kind kind, String object, Map<String, ?> change) {
        return cluster.patch(path(kind, object) + "?dryRun=All", change);
    }

    /** Gives up the fields that this command has set. Helm 4 and {@code apply --server-side} could not change them. */
    void disown(Kind kind, String object) {
        get(kind, object).flatMap(UndoablePatch::withoutOwnFields).ifPresent(change -> patch(kind, object, change));
    }

    /** Deletes an object and waits until it no longer exists. */
    void remove(Kind kind, String object) throws InterruptedException {
        if (get(kind, object).isPresent()) {
            cluster.delete(path(kind, object));
            await(kind, object, "deleted", Optional::isEmpty);
        }
    }

    /**
     * Deletes a pod without its grace period, which is 30 minutes with incubator/zookeeper. With 0 instead of 1 the API
     * server would forget the pod while it still runs.
     */
    void deleteQuickly(String pod) {
        cluster.delete(path(Kind.POD, pod) + "?gracePeriodSeconds=1");
    }

    /** @param state completes "is not ..." in the message after the timeout */
    void await(Kind kind, String object, String state, Predicate<Optional<Tree>> reached) throws InterruptedException {
        await(
                () -> reached.test(get(kind, object)),
                "%s is not %s; run 'kubectl -n %s describe %s %s' to see why"
                        .formatted(object, state, name, kind.resource(), object));
    }

    void await(BooleanSupplier reached, String otherwise) throws InterruptedException {
        if (!reaches(reached)) {
            throw new CommandFailure(
                    ExitCode.TOO_LATE,
                    "after %d s %s, then run the same command again to continue"
                            .formatted(timeout.toSeconds(), otherwise));
        }
    }

    /** Waits, and returns whether the condition held before the timeout. */
    boolean reaches(BooleanSupplier reached) throws InterruptedException {
        return new Wait(timeout, POLL_INTERVAL).until(reached);
    }

    /** A sentence for each of these permissions that the user lacks. One that is missed half-way would stop all writes. */
    List<String> missingPermissions(Kind kind, String... verbs) {
        return Stream.of(verbs)
                .filter(verb -> !AccessReview.allows(cluster, kind == Kind.VOLUME ? "" : name, verb, kind.resource()))
                .map(verb -> "you may not %s %s; ask the cluster's administrator for this right%s"
                        .formatted(verb, kind.resource(), kind == Kind.VOLUME ? ", or add --copy" : ""))
                .toList();
    }

    private String path(Kind kind, String object) {
        return kind.path(name) + "/" + object;
    }
}
