package io.arkeeper.member.backup.store;

import io.arkeeper.core.backup.BackupTarget;
import io.arkeeper.member.config.S3Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.w3c.dom.Document;

/** A prefix in a bucket of an S3-compatible server: PutObject, GetObject, ListObjectsV2 and DeleteObject. */
public final class S3Store implements ObjectStore {

    private static final byte[] NO_BODY = {};
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int EXISTS = 412;
    private static final int NOT_IMPLEMENTED = 501;

    private final BackupTarget.Bucket bucket;
    private final String address;
    private final S3Client client;
    private volatile boolean hasConditionalWrites = true;
    // Only buckets with Object Lock need it. It takes twice as long as the SHA-256 that protects every request.
    private volatile boolean sendsMd5;

    /** @param timeout for each request */
    public S3Store(BackupTarget.Bucket bucket, S3Settings settings, Duration timeout) {
        this.bucket = bucket;
        this.address = settings.address(bucket.name());
        this.client = new S3Client(settings, timeout);
    }

    @Override
    public void create(String name, ByteBuffer content) throws IOException {
        byte[] copy = new byte[content.remaining()]; // the client may still send after a timeout or an early response
        content.slice().get(copy);
        try {
            put(name, copy);
        } catch (IOException e) {
            sendsMd5 = true; // a server that refuses a large request may close the connection before its reason arrives
            throw e;
        }
    }

    private void put(String name, byte[] content) throws IOException {
        Map<String, String> headers = new TreeMap<>();
        headers.put("content-type", "application/octet-stream");
        boolean withMd5 = sendsMd5;
        if (withMd5) {
            headers.put("content-md5", Base64.getEncoder().encodeToString(Hashes.digest("MD5", content)));
        }
        boolean conditional = hasConditionalWrites;
        if (conditional) {
            headers.put("if-none-match", "*");
        } else if (read(name).isPresent()) {
            return;
        }
        S3Response response = client.send("PUT", uri(name), headers, content);
        if (conditional
                && (response.status() == NOT_IMPLEMENTED
                        || (response.status() == BAD_REQUEST && response.code().equals("NotImplemented")))) {
            hasConditionalWrites = false;
            put(name, content);
        } else if (!withMd5 && response.status() == BAD_REQUEST) {
            sendsMd5 = true;
            put(name, content);
        } else if (response.status() != EXISTS) {
            response.requireSuccess(bucket, "s3:PutObject");
        }
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        S3Response response = client.send("GET", uri(name), Map.of(), NO_BODY);
        return isMissing(response)
                ? Optional.empty()
                : Optional.of(response.requireSuccess(bucket, "s3:GetObject").body());
    }

    private static boolean isMissing(S3Response response) {
        return response.status() == NOT_FOUND && response.code().equals("NoSuchKey");
    }

    @Override
    public List<String> list(String folder) throws IOException {
        String prefix = bucket.prefix() + folder;
        Set<String> names = new TreeSet<>();
        Optional<String> next = Optional.empty();
        do {
            Document page = page(prefix, next);
            Stream.concat(S3Response.texts(page, "Key"), S3Response.texts(page, "Prefix"))
                    .filter(key -> key.startsWith(prefix) && !key.equals(prefix))
                    .forEach(key -> names.add(key.substring(prefix.length()).replace("/", "")));
            next = S3Response.texts(page, "NextContinuationToken")
                    .filter(token -> !token.isEmpty())
                    .findFirst();
            if (next.isEmpty() && S3Response.texts(page, "IsTruncated").anyMatch("true"::equals)) {
                throw noList();
            }
        } while (next.isPresent());
        return List.copyOf(names);
    }

    private Document page(String prefix, Optional<String> token) throws IOException {
        String query = token.map(text -> "continuation-token=" + S3Signature.encode(text) + "&")
                        .orElse("") + "delimiter=%2F&list-type=2&prefix=" + S3Signature.encode(prefix);
        return client.send("GET", URI.create(address + "/?" + query), Map.of(), NO_BODY)
                .requireSuccess(bucket, "s3:ListBucket")
                .xml()
                .filter(xml -> xml.getDocumentElement().getTagName().equals("ListBucketResult"))
                .orElseThrow(this::noList);
    }

    private IOException noList() {
        return new IOException(
                "%s does not answer ListObjectsV2 like an S3 server; set backup.s3.endpoint to the server's API, not to its console"
                        .formatted(address));
    }

    @Override
    public void delete(String name) throws IOException {
        S3Response response = client.send("DELETE", uri(name), Map.of(), NO_BODY);
        if (!isMissing(response)) {
            response.requireSuccess(bucket, "s3:DeleteObject");
        }
    }

    private URI uri(String name) {
        return URI.create(
                address + "/" + S3Signature.encode(bucket.prefix() + name).replace("%2F", "/"));
    }

    @Override
    public String toString() {
        return bucket.toString();
    }
}
