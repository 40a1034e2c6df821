package io.arkeeper.member.browse;

import io.arkeeper.core.data.DataAnswer;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.data.DataRequest.Applied;
import io.arkeeper.core.data.DataRequest.Change;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ActivityApi.Seen;
import io.arkeeper.member.browse.Refusal.Kind;
import io.arkeeper.member.server.StoredTree;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Answers requests for znodes, but only from a current tree. That is the leader's, or that of a serving member which
 * has applied the request's {@code zxid}. It throws a {@link Refusal} otherwise.
 */
public final class DataRequests {

    private static final Duration CATCH_UP = Duration.ofMillis(300);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(5);
    private static final Duration WAIT_FOR_TURN = Duration.ofSeconds(5);
    private static final int MOST_MATCHES = 1001;

    private final Supplier<Optional<StoredTree>> trees;
    private final ZnodeChanges changes;
    private final SubtreeSampler sampler;
    private final LongFunction<Optional<Seen>> clients;
    private final Semaphore walking = new Semaphore(1, true); // so that many searches take no more than one
    private final Semaphore deleting = new Semaphore(1, true);

    /**
     * @param trees empty while the member does not serve
     * @param clients by session
     */
    public DataRequests(
            Supplier<Optional<StoredTree>> trees,
            ZnodeChanges changes,
            SubtreeSampler sampler,
            LongFunction<Optional<Seen>> clients) {
        this.trees = trees;
        this.changes = changes;
        this.sampler = sampler;
        this.clients = clients;
    }

    private interface Work {
        JsonObject on(StoredTree tree) throws InterruptedException;
    }

    /** @param type of the {@link DataRequest} that the route takes */
    public Map<String, Object> answer(Class<?> type, Tree request) throws InterruptedException {
        return switch (DataRequest.read(type, request)) {
            case DataRequest.State() -> read(request, _ -> new DataAnswer.Limits(changes.requestBytes()));
            case DataRequest.Znode(String path, int offset) ->
                read(request, tree -> new ZnodeReads(tree).znode(path, offset));
            case DataRequest.Owners asked -> read(request, tree -> new ZnodeReads(tree).owners(asked.paths()));
            case DataRequest.Children asked -> {
                Work page = tree -> new ChildList(tree, asked).page();
                yield read(request, ChildList.readsAll(asked) ? inTurn(walking, page) : page);
            }
            case DataRequest.Sessions(List<String> sessions) ->
                new DataAnswer.Sessions(sessions.stream()
                                .flatMap(id ->
                                        clients
                                                .apply(session(id))
                                                .map(seen -> new DataAnswer.SeenSession(id, seen))
                                                .stream())
                                .toList())
                        .toMap();
            case DataRequest.Ephemerals(String id) ->
                read(request, inTurn(walking, tree -> new ZnodeReads(tree).ephemerals(session(id))));
            case DataRequest.Search asked -> {
                int most = Math.clamp(asked.most().orElse(Long.MAX_VALUE), 1, MOST_MATCHES);
                Work page = tree -> new WalkPage(tree, asked.walk()).search(asked.text(), asked.inData(), most);
                yield read(request, inTurn(walking, page));
            }
            case DataRequest.Sizes asked ->
                read(request, inTurn(walking, tree -> new WalkPage(tree, asked.walk()).sizes()));
            case DataRequest.Subtrees asked -> {
                served(); // Any serving member answers, because the answer has the times of its samples.
                yield sampler.between(asked.from(), asked.to());
            }
            case DataRequest.Deletion(String path) -> {
                Work preview = tree -> changes.deletion(tree, path).preview();
                yield read(request, inTurn(deleting, preview));
            }
            case DataRequest.Write asked -> write(asked).toMap();
            case DataRequest.Acl asked -> changes.setAcl(leaders(), asked).toMap();
            case DataRequest.Create(Change change) ->
                changes.create(leaders(), change.user(), change.path(), data(change))
                        .toMap();
            case DataRequest.Delete(Change change, String fingerprint) -> {
                Work work = tree -> changes.delete(tree, change.user(), change.path(), fingerprint);
                yield withoutPath(inTurn(deleting, work).on(leaders()));
            }
        };
    }

    private static long session(String id) {
        if (!id.matches("0x[0-9a-f]{1,16}")) {
            throw new Refusal(Kind.BAD_INPUT, "'%s' is not the id of a session, such as 0x100004c88ad70004", id);
        }
        return Long.parseUnsignedLong(id.substring(2), 16);
    }

    private DataAnswer write(DataRequest.Write asked) throws InterruptedException {
        Change change = asked.change();
        long created = ZnodePaths.existing(leaders(), change.path()).stat().getCzxid();
        if (asked.czxid().isPresent() && asked.czxid().get() != created) {
            return ZnodeChanges.CONFLICT;
        }
        return changes.write(change.user(), change.path(), data(change), created, asked.version());
    }

    private Map<String, Object> read(Tree request, Work work) throws InterruptedException {
        Optional<Long> zxid = request.as(Applied.class).zxid();
        StoredTree tree = zxid.isPresent() ? caughtUp(zxid.get()) : leaders();
        Map<String, Object> answer;
        try {
            answer = withoutPath(work.on(tree));
        } catch (Refusal e) {
            throw tree.isServed() ? e : notServing();
        }
        if (!tree.isServed()) {
            throw notServing();
        }
        answer.putAll(new Applied(Optional.of(tree.zxid())).toMap());
        return answer;
    }

    private static Map<String, Object> withoutPath(JsonObject result) {
        Map<String, Object> answer = result.toMap();
        answer.remove("path"); // the request has it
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

    private static byte[] data(Change change) {
        if (change.data().isEmpty()) {
            throw new Refusal(Kind.BAD_INPUT, "data is missing, expected a list of pieces in Base64");
        }
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        try {
            change.data()
                    .get()
                    .forEach(piece -> data.writeBytes(Base64.getDecoder().decode(piece)));
        } catch (IllegalArgumentException e) {
            throw new Refusal(Kind.BAD_INPUT, "data is not in Base64 (%s)", e.getMessage());
        }
        return data.toByteArray();
    }
}
