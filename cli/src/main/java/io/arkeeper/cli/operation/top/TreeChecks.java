package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.report.LoadReport.LargeZnode;
import io.arkeeper.core.report.LoadReport.SequenceCounter;
import io.arkeeper.core.report.Overload.Kind;
import io.arkeeper.core.report.TreeSize;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings about what is stored. All members hold the same znodes, so each finding comes once. */
record TreeChecks(List<MemberLoad> members, LoadNames names, String raiseHeap) {

    private static final int GROWING_PATHS = 3;
    private static final String MORE_ROOM =
            "make the volumes larger with `upgrade --set storage=SIZE`. With `ephemeral`, also raise a limit of"
                    + " `ephemeral-storage`; on a disk that is shared, as with local-path or NFS, free space on that disk instead";

    /** The bytes that the znodes take of a member's heap or volume. */
    private record Use(long bytes, long limit) {
        long percent() {
            return bytes * 100 / Math.max(1, limit);
        }
    }

    Stream<Finding> findings() {
        MemberLoad newest = members.stream().filter(MemberLoad::leads).findAny().orElse(members.getFirst());
        return Stream.of(
                        mark(Kind.TREE, "heap", raiseHeap).stream(),
                        mark(Kind.VOLUME, "volume", MORE_ROOM).stream(),
                        newest.load().largeZnodes().stream()
                                .map(znode -> large(znode, newest.load().readableBytes())),
                        newest.load().sequenceCounters().stream().map(this::counter),
                        quotas(newest.load().unenforcedQuotas()).stream())
                .flatMap(Function.identity());
    }

    /** Whether a member is near the limit behind {@link Kind#TREE} or {@link Kind#VOLUME}, or above it. */
    boolean isNear(Kind kind) {
        return near(kind).isPresent();
    }

    private Optional<Use> near(Kind kind) {
        return members.stream()
                .map(member -> member.load().size())
                .flatMap(size -> (kind == Kind.TREE
                                ? size.treeLimitBytes().map(limit -> new Use(size.treeBytes(), limit))
                                : size.storedLimitBytes().map(limit -> new Use(size.storedBytes(), limit)))
                        .stream())
                .max(Comparator.comparingLong(Use::percent))
                .filter(use -> use.percent() >= TreeSize.NEAR_PERCENT);
    }

    /** The leader refuses a change that would pass the limit, so a full tree is a little below it. */
    private Optional<Finding> mark(Kind kind, String room, String enlarge) {
        boolean refuses = members.stream()
                .anyMatch(member -> member.load().overloads().stream()
                        .anyMatch(overload ->
                                overload.kind().equals(kind.label()) && ClientChecks.lasts(overload, member)));
        return near(kind).map(use -> {
            boolean isFull = refuses || use.percent() >= 100;
            return (isFull ? FindingCode.TREE_FULL : FindingCode.TREE_ALMOST_FULL)
                    .found(
                            "The znodes take %d%% of their share of the %s (%s of %s), %s.%s"
                                    .formatted(
                                            use.percent(),
                                            room,
                                            new DataSize(use.bytes()),
                                            new DataSize(use.limit()),
                                            isFull
                                                    ? "and growth is refused; reads, deletes and locks work"
                                                    : "and growth is refused at 100%",
                                            growth()),
                            "stop the client that adds znodes, and delete those that are not needed (`arkeeper top` shows the largest subtrees); or "
                                    + enlarge);
        });
    }

    /** A member that has led before still has the figures of its term. */
    private String growth() {
        return members.stream()
                .filter(member -> !member.load().growth().isEmpty())
                .max(Comparator.comparing(MemberLoad::leads))
                .map(member -> member.load().growth().stream()
                        .limit(GROWING_PATHS)
                        .map(growth -> "%s by %s, mostly through %s"
                                .formatted(
                                        names.path(growth.path()),
                                        new DataSize(growth.bytes()),
                                        names.client(growth.client(), member.time())))
                        .collect(Collectors.joining("; ", " These grew most: ", ".")))
                .orElse("");
    }

    private Finding large(LargeZnode znode, long readable) {
        boolean isList = znode.listBytes() > znode.dataBytes();
        String path = names.path(znode.path());
        String size = isList
                ? "The list of the %d children of %s has %s"
                        .formatted(znode.children(), path, new DataSize(znode.listBytes()))
                : "The data of %s have %s".formatted(path, new DataSize(znode.dataBytes()));
        return FindingCode.LARGE_ZNODE.found(
                "%s; a Java client loses its connection at an answer above %s.%s"
                        .formatted(
                                size,
                                new DataSize(readable),
                                ClientChecks.writer(members, znode.path(), names)
                                        .map(" %s writes there."::formatted)
                                        .orElse("")),
                (isList ? "delete children, or spread them over several parents" : "store less in this znode")
                        + "; or raise jute.maxbuffer in every client that reads it, and limits.requestBytes with it");
    }

    private Finding counter(SequenceCounter counter) {
        String state = counter.left() == 0
                ? "is at its end, so"
                : "has used %d%% of its range. After %d more children,"
                        .formatted((int) (100 * counter.usedRatio()), counter.left());
        Finding finding = FindingCode.SEQUENCE_COUNTER.found(
                "The sequence counter of %s %s numbers repeat there, and a sequential znode is refused while another has the last number."
                        .formatted(names.path(counter.path()), state),
                "if clients create sequential znodes there, %s (docs/connect.md#sequence-counters)"
                        .formatted(
                                counter.path().equals("/")
                                        ? "give them another parent"
                                        : "stop them, delete the parent, and create it again"));
        return counter.left() == 0 ? finding.asCritical() : finding;
    }

    private Optional<Finding> quotas(List<String> paths) {
        return Optional.of(paths)
                .filter(Predicate.not(List::isEmpty))
                .map(
                        limited -> FindingCode.QUOTA_NOT_ENFORCED.found(
                                "A hard quota is set and not enforced, because ZooKeeper's enforceQuota is off: %s."
                                        .formatted(limited.stream()
                                                .map(names::path)
                                                .collect(Collectors.joining(", "))),
                                "remove it with `arkeeper zk -- delquota PATH`; or set enforceQuota=true in extraConfig, if no client is older than Java 3.7 or kazoo 2.11"));
    }
}
