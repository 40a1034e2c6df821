package io.arkeeper.member.backup.program;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.data.DataAnswer;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.client.ControlPort;
import io.arkeeper.member.storage.ZnodeKind;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks the member for the kinds of znodes. ZooKeeper shows containers and TTL nodes to clients as persistent ones.
 *
 * @param control of the member that the program's session is connected to
 */
record LiveKinds(ControlPort control) {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int BATCH_CHARACTERS = 12_000; // in JSON well below the 64 KiB that the route always takes

    /** Without the znodes that are gone. */
    Map<String, ZnodeKind> of(Collection<String> paths) throws IOException {
        Map<String, ZnodeKind> kinds = new HashMap<>();
        for (Iterator<String> left = paths.iterator(); left.hasNext(); ) {
            List<String> batch = new ArrayList<>();
            for (int size = 0;
                    size < BATCH_CHARACTERS && left.hasNext();
                    size += batch.getLast().length()) {
                batch.add(left.next());
            }
            for (DataAnswer.Owner znode : ask(batch).as(DataAnswer.Owners.class).znodes()) {
                kinds.put(znode.path(), ZnodeKind.of(znode.owner()));
            }
        }
        return kinds;
    }

    /** Any zxid makes a follower answer too. It has applied what the session has read from it. */
    private Tree ask(List<String> paths) throws IOException {
        DataRequest request = new DataRequest.Owners(paths, new DataRequest.Applied(Optional.of(0L)));
        ControlPort.Answer answer = control.post(
                DataRequest.route(request.getClass()), "application/json", JSON.std.asString(request.toMap()), TIMEOUT);
        if (answer.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException("HTTP %d: %s".formatted(answer.status(), answer.body()));
        }
        return Tree.strict(JSON.std.mapFrom(answer.body()));
    }
}
