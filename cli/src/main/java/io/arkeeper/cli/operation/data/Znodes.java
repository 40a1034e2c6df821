package io.arkeeper.cli.operation.data;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.data.ChildrenPage;
import io.arkeeper.core.data.DeletionPreview;
import io.arkeeper.core.data.Subtree;
import io.arkeeper.core.data.Subtrees;
import io.arkeeper.core.data.ZnodeDetails;
import io.arkeeper.core.data.ZnodeSize;
import io.arkeeper.core.json.FieldWriter;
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
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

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

    /** @param filter a text that the names contain; empty for all */
    public ChildrenPage children(String path, Optional<String> after, String filter) {
        return members.read("children", Map.of("path", path, "after", after.orElse(""), "filter", filter))
                .fields()
                .as(ChildrenPage.class, Map.of("path", path));
    }

    /** Data of more than 3 MiB comes in pieces, which must all be of one version. */
    public ZnodeDetails znode(String path) {
        for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
            Tree first = piece(path, 0);
            ByteArrayOutputStream data = new ByteArrayOutputStream();
            for (Tree piece = first;
                    piece.text("mzxid").equals(first.text("mzxid"));
                    piece = piece(path, data.size())) {
                byte[] bytes = Base64.getDecoder().decode(piece.requiredText("data"));
                data.writeBytes(bytes);
                if (data.size() == first.requiredNumber("bytes")) {
                    String whole = Base64.getEncoder().encodeToString(data.toByteArray());
                    return first.as(ZnodeDetails.class, Map.of("path", path, "data", whole));
                }
                if (bytes.length == 0) {
                    break;
                }
            }
        }
        throw new CommandFailure(
                ExitCode.MEMBER_FAILED,
                DataMembers.plain(
                        "%s changes faster than it can be read in pieces; use get in 'arkeeper zk'".formatted(path)));
    }

    private Tree piece(String path, int offset) {
        return members.read("znode", Map.of("path", path, "offset", offset)).fields();
    }

    /**
     * Finds plain text in names, or in whole paths if it has a slash. A to Z match in either case.
     *
     * @param inData whether the data is searched too
     * @param visited is told the number of znodes so far
     */
    public SearchResult search(String path, String text, boolean inData, Consumer<Long> visited) {
        long start = System.nanoTime();
        PagedWalk walk = new PagedWalk(members, "search", path, visited);
        List<ZnodeSize> matches = new ArrayList<>();
        do {
            walk.next(Map.of("text", text, "inData", inData, "most", MOST_MATCHES + 1 - matches.size()))
                    .trees("matches")
                    .forEach(match -> matches.add(match.as(ZnodeSize.class)));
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
        PagedWalk walk = new PagedWalk(members, "sizes", path, visited);
        Map<String, Subtree> children = new HashMap<>();
        List<ZnodeSize> znodes = new ArrayList<>();
        long bytes = 0;
        while (walk.hasNext()) {
            Tree page = walk.next(Map.of());
            bytes += page.requiredNumber("bytes");
            page.trees("children").stream()
                    .map(child -> child.as(Subtree.class))
                    .forEach(part -> children.merge(part.path(), part, Znodes::sum));
            page.trees("largestZnodes").forEach(znode -> znodes.add(znode.as(ZnodeSize.class)));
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
        return members.readAll("subtrees", Map.of("from", from.toString(), "to", to.toString())).stream()
                .map(answer -> answer.as(Subtrees.class))
                .min(Comparator.comparing(one -> distance(one.from(), from).plus(distance(one.to(), to))))
                .orElseThrow();
    }

    private static Duration distance(Optional<Instant> sample, Instant wanted) {
        return Duration.between(sample.orElse(Instant.MIN), wanted).abs();
    }

    /** @param version the one that the new data is based on */
    public WriteResult write(String path, byte[] data, int version) {
        return write(path, data, version, Optional.empty());
    }

    /** @param czxid of the znode that was read; one that was deleted and created again can have the same version */
    public WriteResult write(String path, byte[] data, int version, Optional<String> czxid) {
        Tree answer = change(
                "write",
                path,
                data,
                new FieldWriter().put("version", version).put("czxid", czxid).toMap());
        return answer.isTrue("conflict")
                ? new WriteResult.Conflict(znode(path))
                : new WriteResult.Written(path, answer.required("version", Tree::integer));
    }

    /** Creates a persistent znode with its parent's ACL. */
    public WriteResult.Written create(String path, byte[] data) {
        return new WriteResult.Written(
                path, change("create", path, data, Map.of()).required("version", Tree::integer));
    }

    public DeletionPreview deletionOf(String path) {
        return members.read("deletion", Map.of("path", path)).fields().as(DeletionPreview.class, Map.of("path", path));
    }

    /** If it stops after a part of a large subtree, the failure says which part is deleted. */
    public Deleted delete(String path, String fingerprint) {
        Tree answer = change("delete", path, new byte[0], Map.of("fingerprint", fingerprint));
        return answer.as(Deleted.class, Map.of("path", path));
    }

    /** Reads first: that finds a new leader while the request can still be repeated. */
    private Tree change(String route, String path, byte[] data, Map<String, Object> more) {
        String user = ensemble.user();
        long limit = members.read("state", Map.of()).fields().requiredNumber("requestBytes");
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
        Map<String, Object> request = new HashMap<>(more);
        request.putAll(Map.of("path", path, "user", user, "data", pieces));
        return members.change(route, request).fields();
    }
}
