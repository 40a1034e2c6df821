package io.arkeeper.member.http;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.Cause;
import io.arkeeper.core.data.DataAnswer;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import io.arkeeper.member.browse.DataRequests;
import io.arkeeper.member.browse.Refusal;
import io.arkeeper.member.browse.SubtreeSampler;
import io.arkeeper.member.browse.ZnodeChanges;
import io.arkeeper.member.config.BindAddresses;
import io.arkeeper.member.log.Logging;
import io.arkeeper.member.running.MemberParts;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.StoredTree;
import io.arkeeper.member.server.admin.UserSessions;
import io.arkeeper.member.superuser.SuperuserSession;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The znodes on {@code controlPort}: each path below {@code /data} takes a POST of JSON, see {@link DataRequest}. A
 * missing znode is 410, because 404 means an unknown route.
 */
final class DataRoutes implements AutoCloseable {

    private static final int OTHER_FIELDS = 1 << 16; // bytes

    private final MemberParts member;
    private final int requestBytes;
    private final SubtreeSampler sampler;
    private final DataRequests requests;

    DataRoutes(MemberParts member) {
        this.member = member;
        this.requestBytes = member.settings().zooCfg().limits().requestBytes();
        Supplier<Optional<StoredTree>> tree = () -> member.server()
                .filter(_ -> member.status().cause() != Cause.DATA_DIFFER)
                .flatMap(EmbeddedServer::tree);
        UserSessions sessions = new UserSessions(new BindAddresses(member.settings()).clients(), member.superusers());
        this.sampler = new SubtreeSampler(tree, InstantSource.system());
        this.requests = new DataRequests(
                tree,
                new ZnodeChanges(sessions::open, requestBytes, Logging.superuser()),
                sampler,
                session -> member.server().flatMap(server -> server.activity().clientOf(session)));
    }

    void addTo(Routes control) {
        int longest = Math.clamp(2L * requestBytes + OTHER_FIELDS, 0, Integer.MAX_VALUE - 1); // Base64, or two paths
        for (Class<?> type : DataRequest.class.getPermittedSubclasses()) {
            String route = DataRequest.route(type);
            control.onJson(route, body -> answer(type, body)).longestBody(route, longest);
        }
    }

    private HttpAnswer answer(Class<?> type, String body) throws IOException {
        try {
            Tree request = parsed(body);
            if (type == DataRequest.Search.class) {
                log(request.as(DataRequest.Search.class));
            }
            return HttpAnswer.json(JSON.std.asString(new FieldWriter()
                    .putAll(requests.answer(type, request))
                    .putAll(new DataAnswer.Origin(member.status().ensemble().map(Object::toString)))
                    .toMap()));
        } catch (UnusableContent e) {
            return HttpAnswer.text(400, e.getMessage());
        } catch (Refusal e) {
            return HttpAnswer.text(status(e.kind()), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return HttpAnswer.text(500, "was interrupted");
        }
    }

    /** Each page, because a caller can begin anywhere. The text is left out, because it can be a secret. */
    private static void log(DataRequest.Search search) {
        Logging.superuser()
                .accept("for a request at controlPort: %s of the %s below %s"
                        .formatted(
                                search.walk().after().isEmpty() ? "search" : "next page of a search",
                                search.inData() ? "names and data" : "names",
                                SuperuserSession.plain(search.walk().path())));
    }

    private static Tree parsed(String body) {
        try {
            if (JSON.std.anyFrom(body) instanceof Map<?, ?> fields) {
                return Tree.strict(fields);
            }
        } catch (IOException e) {
            // the parser's message would quote the data
        }
        throw new UnusableContent("the body is not a JSON object");
    }

    private static int status(Refusal.Kind kind) {
        return switch (kind) {
            case BAD_INPUT -> 400;
            case CHANGED -> 409;
            case NO_ZNODE -> 410;
            case UNFINISHED -> 502;
            case NOT_NOW -> 503;
        };
    }

    void start() {
        sampler.start();
    }

    @Override
    public void close() {
        sampler.close();
    }
}
