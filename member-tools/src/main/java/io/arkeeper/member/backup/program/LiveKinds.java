package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.server.files.ZnodeKind;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Asks the member for the kinds of znodes. ZooKeeper shows containers and TTL nodes to clients as persistent ones.
 *
 * @param control address and port of the member that the program's session is connected to
 */
record LiveKinds(String control) {

    private static final int TIMEOUT_MILLIS = 30_000;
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
            for (Tree znode : ask(batch).trees("znodes")) {
                kinds.put(znode.requiredText("path"), ZnodeKind.of(znode.requiredNumber("owner")));
            }
        }
        return kinds;
    }

    /** Any zxid makes a follower answer too. It has applied what the session has read from it. */
    private Tree ask(List<String> paths) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://" + control + "/data/owners").toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        connection
                .getOutputStream()
                .write(JSON.std.asString(Map.of("paths", paths, "zxid", "0x0")).getBytes(UTF_8));
        if (connection.getResponseCode() == HttpURLConnection.HTTP_NOT_FOUND) {
            return Tree.strict(Map.of()); // a local member of version 0.2.0, of which the command warns
        }
        try (InputStream body = connection.getInputStream()) {
            return Tree.strict(JSON.std.mapFrom(body));
        }
    }
}
