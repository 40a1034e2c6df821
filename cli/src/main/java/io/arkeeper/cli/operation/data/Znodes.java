package io.arkeeper.cli.operation.data;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.data.DataMembers.Reply;
import io.arkeeper.core.data.ChildrenPage;
import io.arkeeper.core.data.DataAnswer;
import io.arkeeper.core.data.DataAnswer.SeenSession;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.data.DataRequest.Change;
import io.arkeeper.core.data.Deleted;
import io.arkeeper.core.data.DeletionPreview;
import io.arkeeper.core.data.Ephemerals;
import io.arkeeper.core.data.Match;
import io.arkeeper.core.data.Subtree;
import io.arkeeper.core.data.Subtrees;
import io.arkeeper.core.data.ZnodeDetails;
import io.arkeeper.core.data.ZnodeSize;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The znodes of an ensemble, whatever their ACLs say. Thread-safe; it remembers the leader, so keep one instance.
 *
 * <p>Each method throws a {@link CommandFailure} if it has no complete result, and a {@link CancellationException} if
 * its thread is interrupted.
 */
public final class Znodes {

    private static final Duration ELECTION = Duration.ofSeconds(8);
    private static final Duration LONGEST_SEARCH = Duration.ofSeconds(60);
    private static final int MOST_MATCHES = 1000;
    private static final int MOST_CHILDREN = 200;
    private static final int LARGEST_ZNODES = 20;
    private static final int PIECE = 3 << 20; // bytes of data in one JSON text
    private static final int READ_ATTEMPTS = 5;

    private final Ensemble ensemble;
    private final DataMembers members;
    private final Duration longestSearch;

    public Znodes(Ensemble ensemble) {
        this(ensemble, ELECTION, LONGEST_SEARCH);
    }

    Znodes(Ensemble ensemble, Duration patience, Duration longestSearch) {
        this.ensemble = ensemble;
        this.members = new DataMembers(ensemble, patience);
        this.longestSearch = longestSearch;
    }

    public ChildrenPage children(DataRequest.Children request) {
        return about(request.path(), members.read(request), ChildrenPage.class);
    }

    /** Each from the member that has heard from it last, because a session moves between members. */
    public List<SeenSession> sessions(List<String> ids) {
        return members.readAll(new DataRequest.Sessions(ids)).stream()
                .flatMap(answer -> answer.as(DataAnswer.Sessions.class).sessions().stream())
                .sorted(Comparator.comparing((SeenSession one) -> one.seen().at())
                        .reversed())
                .collect(Collectors.toMap(SeenSession::session, one -> one, (newest, _) -> newest, TreeMap::new))
                .values()
                .stream()
                .toList();
    }

    public Ephemerals ephemerals(String session) {
        return members.read(new DataRequest.Ephemerals(session)).fields().as(Ephemerals.class);
    }

    /** Data of more than 3 MiB comes in pieces, which must all be of one version. */
    public ZnodeDetails znode(String path) {
        for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
            ZnodeDetails first = piece(path, 0);
            ByteArrayOutputStream data = new ByteArrayOutputStream();
            for (ZnodeDetails piece = first; piece.mzxid().equals(first.mzxid()); piece = piece(path, data.size())) {
                data.writeBytes(piece.content());
                if (data.size() == first.bytes()) {
                    return first.withContent(data.toByteArray());
                }
                if (piece.data().isEmpty()) {
                    break;
                }
            }
        }
        throw new CommandFailure(
                ExitCode.MEMBER_FAILED,
                DataMembers.plain(
                        "%s changes faster than it can be read in pieces; use get in 'arkeeper zk'".formatted(path)));
    }

    private ZnodeDetails piece(String path, int offset) {
        return about(path, members.read(new DataRequest.Znode(path, offset)), ZnodeDetails.class);
    }

    /**
     * Finds text as the console shows it, in names, or in whole paths if it has a slash. A to Z match in either case.
     *
     * @param inData whether the data is searched too
     * @param visited is told the number of znodes so far
     */
    public SearchResult search(String path, String text, boolean inData, Consumer<Long> visited) {
        long start = System.nanoTime();
        PagedWalk walk = new PagedWalk(members, path, visited);
        List<Match> matches = new ArrayList<>();
        do {
            Optional<Long> most = Optional.of(MOST_MATCHES + 1L - matches.size());
            Tree page = walk.next(position -> new DataRequest.Search(text, inData, most, position));
            matches.addAll(page.as(DataAnswer.SearchPage.class).matches());
        } while (walk.hasNext()
                && matches.size() <= MOST_MATCHES
                && System.nanoTime() - start < longestSearch.toNanos());
        return new SearchResult(
                matches.stream().limit(MOST_MATCHES).toList(),
                walk.visited(),
                !walk.hasNext() && matches.size() <= MOST_MATCHES);
    }

    /** @param visited is told the number of znodes so far */
    public Sizes sizes(String path, Consumer<Long> visited) {
        PagedWalk walk = new PagedWalk(members, path, visited);
        Map<String, Subtree> children = new HashMap<>();
        List<ZnodeSize> znodes = new ArrayList<>();
        long bytes = 0;
        while (walk.hasNext()) {
            DataAnswer.SizesPage page = walk.next(DataRequest.Sizes::new).as(DataAnswer.SizesPage.class);
            bytes += page.bytes();
            page.children().forEach(part -> children.merge(part.path(), part, Znodes::sum));
            znodes.addAll(page.largestZnodes());
        }
        return new Sizes(
                path,
                walk.visited(),
                bytes,
                children.values().stream()
                        .sorted(Comparator.comparingLong((Subtree child) -> -child.weight())
                                .thenComparing(Subtree::path))
                        .limit(MOST_CHILDREN)
                        .toList(),
                znodes.stream()
                        .sorted(Comparator.comparingLong(ZnodeSize::bytes).reversed())
                        .limit(LARGEST_ZNODES)
                        .toList());
    }

    private static Subtree sum(Subtree one, Subtree other) {
        return new Subtree(one.path(), one.znodes() + other.znodes(), one.bytes() + other.bytes());
    }

    /** From the member whose samples are nearest to the two times. A member that has restarted has no older ones. */
    public Subtrees subtrees(Instant from, Instant to) {
        if (from.isAfter(to)) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT, "the period begins at %s, after its end %s".formatted(from, to));
        }
        return members.readAll(new DataRequest.Subtrees(from, to)).stream()
                .map(answer -> answer.as(Subtrees.class))
                .min(Comparator.comparing(one -> distance(one.from(), from).plus(distance(one.to(), to))))
                .orElseThrow();
    }

    private static Duration distance(Optional<Instant> sample, Instant wanted) {
        return Duration.between(sample.orElse(Instant.MIN), wanted).abs();
    }

    /**
     * @param version the one that the new data is based on
     * @param czxid of the znode that was read; one that was deleted and created again can have the same version
     */
    public WriteResult write(String path, byte[] data, int version, Optional<Long> czxid) {
        Tree answer = members.change(new DataRequest.Write(change(path, data), version, czxid), path)
                .fields();
        return answer.as(DataAnswer.Conflict.class).conflict()
                ? new WriteResult.Conflict(znode(path))
                : new WriteResult.Written(
                        path, answer.as(DataAnswer.Written.class).version());
    }

    /** @param version and {@code czxid} of the ACL that was read. The result has the ACL's new version */
    public WriteResult.Written setAcl(String path, List<DataRequest.NewGrant> acl, int version, long czxid) {
        Reply reply = members.change(new DataRequest.Acl(change(path, new byte[0]), acl, version, czxid), path);
        return new WriteResult.Written(
                path, reply.fields().as(DataAnswer.Written.class).version());
    }

    /** Creates a persistent znode with its parent's ACL. */
    public WriteResult.Written create(String path, byte[] data) {
        Reply reply = members.change(new DataRequest.Create(change(path, data)), path);
        return new WriteResult.Written(
                path, reply.fields().as(DataAnswer.Written.class).version());
    }

    public DeletionPreview deletionOf(String path) {
        return about(path, members.read(new DataRequest.Deletion(path)), DeletionPreview.class);
    }

    /** If it stops after a part of a large subtree, the failure says which part is deleted. */
    public Deleted delete(String path, String fingerprint) {
        DataRequest request = new DataRequest.Delete(change(path, new byte[0]), fingerprint);
        return about(path, members.change(request, path), Deleted.class);
    }

    private static <T extends Record & JsonObject> T about(String path, Reply reply, Class<T> type) {
        return reply.fields().as(type, Map.of("path", path));
    }

    /** Reads first: that finds a new leader while the request can still be repeated. */
    private Change change(String path, byte[] data) {
        members.refuseOld();
        String user = ensemble.user();
        Tree state = members.read(new DataRequest.State()).fields();
        long limit = state.as(DataAnswer.Limits.class).requestBytes();
        if (data.length > limit) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "the data has %s bytes, but limits.requestBytes is %s; nothing was changed"
                            .formatted(data.length, limit));
        }
        List<String> pieces = new ArrayList<>();
        for (int from = 0; from < data.length; from += PIECE) {
            pieces.add(Base64.getEncoder()
                    .encodeToString(Arrays.copyOfRange(data, from, Math.min(data.length, from + PIECE))));
        }
        return new Change(path, user, Optional.of(pieces));
    }
}
