package io.arkeeper.member.backup.store;

import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A request to an S3 server.
 *
 * @param uri encoded with {@link S3Signature#encode}, its parameters sorted, without a default port
 * @param headers with names in lower case
 * @param body its position stays
 */
record S3Request(String method, URI uri, Map<String, String> headers, Optional<ByteBuffer> body) {

    S3Request(String method, URI uri) {
        this(method, uri, Map.of(), Optional.empty());
    }

    S3Request with(String header, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new S3Request(method, uri, more, body);
    }
}
