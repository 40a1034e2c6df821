package io.arkeeper.member.browse;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.browse.Refusal.Kind;
import io.arkeeper.member.server.StoredTree;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Answers requests for znodes, but only from a current tree. That is the leader's, or that of a serving member which
 * has applied the request's {@code zxid}. Each method throws a {@link Refusal} otherwise.
 */
public final class DataRequests {

    private static final Duration CATCH_UP = Duration.ofMillis(300);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(5);
    private static final Duration WAIT_FOR_TURN = Duration.ofSeconds(5);
    private static final int MOST_MATCHES = 1001;

    private final Supplier<Optional<StoredTree>> trees;
    private final ZnodeChanges changes;
    private final SubtreeSampler sampler;
    private final Semaphore walking = new Semaphore(1, true); // so that many searches take no more than one
    private final Semaphore deleting = new Semaphore(1, true);

    /** @param trees empty while the member does not serve */
    public DataRequests(Supplier<Optional<StoredTree>> trees, ZnodeChanges changes, SubtreeSampler sampler) {
        this.trees = trees;
        this.changes = changes;
        this.sampler = sampler;
    }

    private interface Work {
        JsonObject on(StoredTree tree) throws InterruptedException;
    }

    public Map<String, Object> state(Tree request) throws InterruptedException {
        return read(request, _ -> new FieldWriter().put("requestBytes", changes.requestBytes()));
    }

    public Map<String, Object> znode(Tree request) throws InterruptedException {
        return read(request, tree -> new ZnodeReads(tree)
                .znode(path(request), request.integer("offset").orElse(0)));
    }

    public Map<String, Object> owners(Tree request) throws InterruptedException {
        return read(request, tree -> new ZnodeReads(tree).owners(request.texts("paths")));
    }

    public Map<String, Object> children(Tree request) throws InterruptedException {
        String filter = request.text("filter").orElse("");
        Work page = tree -> new ZnodeReads(tree)
                .children(path(request), request.text("after").orElse(""), filter);
        return read(request, filter.isEmpty() ? page : inTurn(walking, page));
    }

    public Map<String, Object> search(Tree request) throws InterruptedException {
        int most = Math.clamp(request.number("most").orElse(Long.MAX_VALUE), 1, MOST_MATCHES);
        return read(request, inTurn(walking, tree -> page(tree, request)
                .search(request.requiredText("text"), request.isTrue("inData"), most)));
    }

    public Map<String, Object> sizes(Tree request) throws InterruptedException {
        return read(request, inTurn(walking, tree -> page(tree, request).sizes()));
    }

    /** Any serving member answers, because the answer has the times of its samples. */
    public Map<String, Object> subtrees(Tree request) {
        served();
        return sampler.between(request.required("from", Tree::instant), request.required("to", Tree::instant));
    }

    public Map<String, Object> deletion(Tree request) throws InterruptedException {
        return read(request, inTurn(deleting, tree -> changes.deletion(tree, path(request))
                .preview()));
    }

    public Map<String, Object> write(Tree request) throws InterruptedException {
        Optional<Long> czxid = request.zxid("czxid");
        long created = ZnodePaths.existing(leaders(), path(request)).stat().getCzxid();
        if (czxid.isPresent() && czxid.get() != created) {
            return ZnodeChanges.CONFLICT;
        }
        return changes.write(user(request), path(request), data(request), request.required("version", Tree::integer));
    }

    public Map<String, Object> create(Tree request) throws InterruptedException {
        return changes.create(leaders(), user(request), path(request), data(request));
    }

    public Map<String, Object> delete(Tree request) throws InterruptedException {
        Work work = tree -> changes.delete(tree, user(request), path(request), request.requiredText("fingerprint"));
        return inTurn(deleting, work).on(leaders()).toMap();
    }

    private Map<String, Object> read(Tree request, Work work) throws InterruptedException {
        Optional<Long> zxid = request.zxid("zxid");
        StoredTree tree = zxid.isPresent() ? caughtUp(zxid.get()) : leaders();
        Map<String, Object> answer;
        try {
            answer = work.on(tree).toMap();
        } catch (Refusal e) {
            throw tree.isServed() ? e : notServing();
        }
        if (!tree.isServed()) {
            throw notServing();
        }
        answer.remove("path"); // the request has it
        answer.put("zxid", Zxid.text(tree.zxid()));
        return answer;
    }

    private static Work inTurn(Semaphore turn, Work work) {
        return tree -> {
            if (!turn.tryAcquire(WAIT_FOR_TURN.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new Refusal(Kind.NOT_NOW, "is busy with other searches or deletions");
            }
            try {
                return work.on(tree);
            } finally {
                turn.release();
            }
        };
    }

    private StoredTree caughtUp(long zxid) throws InterruptedException {
        StoredTree tree = served();
        long start = System.nanoTime();
        while (tree.zxid() < zxid) {
            if (System.nanoTime() - start > CATCH_UP.toNanos()) {
                throw new Refusal(Kind.NOT_NOW, "is at zxid %s, behind %s", Zxid.text(tree.zxid()), Zxid.text(zxid));
            }
            Thread.sleep(LOOK_AGAIN);
        }
        return tree;
    }

    private StoredTree leaders() {
        StoredTree tree = served();
        if (!tree.leads()) {
            throw new Refusal(Kind.NOT_NOW, "does not lead");
        }
        return tree;
    }

    private StoredTree served() {
        return trees.get().orElseThrow(DataRequests::notServing);
    }

    private static Refusal notServing() {
        return new Refusal(Kind.NOT_NOW, "does not serve clients");
    }

    private static WalkPage page(StoredTree tree, Tree request) {
        return new WalkPage(tree, path(request), request.text("after"));
    }

    private static String path(Tree request) {
        return request.requiredText("path");
    }

    private static String user(Tree request) {
        return request.requiredText("user");
    }

    /** In pieces, because the JSON parser limits the length of a text. */
    private static byte[] data(Tree request) {
        if (!request.has("data")) {
            throw new Refusal(Kind.BAD_INPUT, "data is missing, expected a list of pieces in Base64");
        }
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        try {
            request.texts("data")
                    .forEach(piece -> data.writeBytes(Base64.getDecoder().decode(piece)));
        } catch (IllegalArgumentException e) {
            throw new Refusal(Kind.BAD_INPUT, "data is not in Base64 (%s)", e.getMessage());
        }
        return data.toByteArray();
    }
}
