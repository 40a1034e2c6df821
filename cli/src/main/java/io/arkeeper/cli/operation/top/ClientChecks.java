package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.Printable;
import io.arkeeper.core.report.ActivityApi;
import io.arkeeper.core.report.ActivityApi.Caller;
import io.arkeeper.core.report.ActivityApi.Load;
import io.arkeeper.core.report.Overload;
import io.arkeeper.core.report.Overload.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings about what single clients do. They end by themselves when the client stops. */
record ClientChecks(List<MemberLoad> members, LoadNames names, TreeChecks tree) {

    /** A limit counts as reached for this long after the last refusal. */
    private static final Duration LASTS = Duration.ofSeconds(30);

    private static final int CLIENTS = 3; // of each kind
    private static final long LARGE_REQUEST = 64 << 10; // bytes, on average
    private static final long MUCH_WRITTEN = 16 << 20; // bytes in the period
    private static final int MANY_SESSIONS = 100; // within ten seconds

    private record Reached(MemberLoad member, Overload overload) {}

    Stream<Finding> findings() {
        Stream<Finding> ofMembers = members.stream()
                .flatMap(member -> Stream.of(connections(member), largeWrites(member), sessions(member)))
                .flatMap(Function.identity());
        return Stream.concat(overloads(), ofMembers);
    }

    static boolean lasts(Overload overload, MemberLoad member) {
        return overload.last().isAfter(member.time().minus(LASTS));
    }

    /** Of the clients that send most of their requests to this path, the one that has written most. */
    static Optional<String> writer(List<MemberLoad> members, String path, LoadNames names) {
        return members.stream()
                .flatMap(MemberLoad::clients)
                .filter(client -> client.writes() > 0 && client.topPath().equals(Optional.of(path)))
                .max(Comparator.comparingLong(Load::writes))
                .flatMap(client -> client.caller().map(caller -> names.client(caller, client.last())));
    }

    private Stream<Finding> overloads() {
        Map<String, List<Reached>> byKind = members.stream()
                .flatMap(member -> member.load().overloads().stream().map(overload -> new Reached(member, overload)))
                .sorted(Comparator.comparing((Reached each) -> lasts(each.overload(), each.member()))
                        .thenComparingLong(each -> each.overload().count())
                        .reversed())
                .collect(Collectors.groupingBy(each -> each.overload().kind(), TreeMap::new, Collectors.toList()));
        return byKind.values().stream()
                .flatMap(ofKind -> ofKind.stream().limit(CLIENTS))
                .map(this::finding);
    }

    private Finding finding(Reached reached) {
        Overload overload = reached.overload();
        Optional<Kind> kind = Kind.of(overload.kind());
        boolean hasRoomAgain = kind.filter(known -> (known == Kind.TREE || known == Kind.VOLUME) && !tree.isNear(known))
                .isPresent();
        FindingCode code = kind.equals(Optional.of(Kind.FLOOD))
                ? FindingCode.BUSY_CLIENT
                : lasts(overload, reached.member()) && !hasRoomAgain
                        ? FindingCode.LIMIT_REACHED
                        : FindingCode.LIMIT_WAS_REACHED;
        String size = kind.equals(Optional.of(Kind.REQUEST_SIZE))
                ? ", with %s on average".formatted(new DataSize(overload.bytes() / Math.max(1, overload.count())))
                : "";
        String pod = reached.member().pod();
        return code.foundAt(
                pod,
                "%s: %s. The client is %s%s; %s%s, last %d s ago."
                        .formatted(
                                pod,
                                kind.map(Kind::sentence)
                                        .orElse("the limit '%s' is reached".formatted(Printable.of(overload.kind()))),
                                names.client(overload.client(), overload.last()),
                                overload.path()
                                        .map(path -> ", and the path " + names.path(path))
                                        .orElseGet(() -> usualPath(reached.member(), overload.client())),
                                "noted " + Plural.of(overload.count(), "time"),
                                size,
                                Math.max(
                                        0,
                                        Duration.between(
                                                        overload.last(),
                                                        reached.member().time())
                                                .toSeconds())),
                code == FindingCode.LIMIT_WAS_REACHED
                        ? "do nothing if the client is corrected; this note ends %d minutes after the last time"
                                .formatted(Overload.KEPT.toMinutes())
                        : kind.map(ClientChecks::advice).orElse("read the member's log"));
    }

    private static String advice(Kind kind) {
        return switch (kind) {
            case TREE, VOLUME -> "make room as the finding tree-full says; another client may have filled the tree";
            case CHILDREN ->
                "delete children, and make the client remove its old ones or spread them over several parents";
            case EPHEMERALS -> "make the client delete its ephemeral nodes; they end with its session";
            case ACL -> "make the client use fewer entries in an ACL, and fewer logins with the scheme auth";
            case WATCHES ->
                "make the client remove its watches or use one recursive watch, as CuratorCache does; or raise heap";
            case LOGINS -> "make the client log in once for each connection";
            case REQUEST_SIZE ->
                "make the client send less in one request; or raise limits.requestBytes, and jute.maxbuffer in all clients";
            case PARTIAL_REQUESTS -> "check the client and its network; raise heap if it needs to send so slowly";
            case UNREAD_ANSWERS ->
                "check whether the client hangs, and make it wait for answers before it sends more requests";
            case FLOOD -> "do nothing if this load is intended: the member serves the other clients first";
        };
    }

    private String usualPath(MemberLoad member, Caller caller) {
        return member.clients()
                .filter(client -> client.caller()
                        .filter(known -> known.address().equals(caller.address())
                                && known.user().equals(caller.user()))
                        .isPresent())
                .findAny()
                .flatMap(Load::topPath)
                .map(path -> ", whose most frequent path is " + names.path(path))
                .orElse("");
    }

    private Stream<Finding> connections(MemberLoad member) {
        return member.load().crowded().stream().map(crowd -> {
            boolean isFull = crowd.count() >= crowd.limit();
            return (isFull ? FindingCode.LIMIT_REACHED : FindingCode.BUSY_CLIENT)
                    .foundAt(
                            member.pod(),
                            "%s: one address has %d of the %d connections that it may have%s. The client is %s%s."
                                    .formatted(
                                            member.pod(),
                                            crowd.count(),
                                            crowd.limit(),
                                            isFull ? ", and more are refused" : "",
                                            names.client(crowd.client(), member.time()),
                                            usualPath(member, crowd.client())),
                            "make the client close its sessions, or share one; if many clients have this address, raise clientCnxns and limits.connections");
        });
    }

    /** The counts do not tell the bytes of reads from those of writes, so only paths that are mostly written qualify. */
    private Stream<Finding> largeWrites(MemberLoad member) {
        return member.paths()
                .filter(path -> path.writes() >= path.reads()
                        && path.bytes() >= MUCH_WRITTEN
                        && path.bytes() >= LARGE_REQUEST * (path.reads() + path.writes()))
                .sorted(Comparator.comparingLong(Load::bytes).reversed())
                .limit(CLIENTS)
                .map(
                        path -> FindingCode.BUSY_CLIENT.foundAt(
                                member.pod(),
                                "%s: %s got %s of about %s in the last minute.%s"
                                        .formatted(
                                                member.pod(),
                                                names.path(path.path().orElseThrow()),
                                                Plural.of(path.writes(), "write"),
                                                new DataSize(path.bytes() / (path.reads() + path.writes())),
                                                largeWriter(member, path)),
                                "make the client write less or less often, unless this is intended: every member logs each write, and other writes wait for it"));
    }

    /** A client with many other requests has no most frequent path, but only one with as many bytes can be the writer. */
    private String largeWriter(MemberLoad member, Load path) {
        return member.clients()
                .filter(client -> client.writes() > 0 && 2 * client.bytes() >= path.bytes())
                .max(Comparator.comparing((Load client) -> client.topPath().equals(path.path()))
                        .thenComparingLong(Load::bytes))
                .flatMap(client -> client.caller()
                        .map(caller -> " The client is %s%s."
                                .formatted(
                                        client.topPath().equals(path.path()) ? "" : "probably ",
                                        names.client(caller, client.last()))))
                .orElse("");
    }

    private Stream<Finding> sessions(MemberLoad member) {
        return member.clients()
                .filter(client -> client.sessions() >= MANY_SESSIONS)
                .limit(CLIENTS)
                .flatMap(client -> client.caller().stream()
                        .map(caller -> FindingCode.BUSY_CLIENT.foundAt(
                                member.pod(),
                                "%s: one client used %d sessions within %d s. The client is %s%s."
                                        .formatted(
                                                member.pod(),
                                                client.sessions(),
                                                ActivityApi.BUCKET.toSeconds(),
                                                names.client(caller, client.last()),
                                                usualPath(member, caller)),
                                "make the client keep one session: each new session is a write at every member")));
    }
}
