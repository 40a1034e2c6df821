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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.w3c.dom.Document;

/** A prefix in a bucket of an S3-compatible server: PutObject, GetObject, ListObjectsV2 and DeleteObject. */
public final class S3Store implements ObjectStore {

    private static final int FILES_WITH_DIGESTS = 1000; // after a refusal, which may have had another cause
    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int EXISTS = 412;
    private static final int NOT_IMPLEMENTED = 501;

    private final BackupTarget.Bucket bucket;
    private final String address;
    private final S3Client client;
    private final AtomicInteger filesWithDigests = new AtomicInteger();
    private volatile boolean hasConditionalWrites = true;

    /** @param timeout for each request */
    public S3Store(BackupTarget.Bucket bucket, S3Settings settings, Duration timeout) {
        this.bucket = bucket;
        this.address = settings.address(bucket.name());
        this.client = new S3Client(settings, timeout);
    }

    @Override
    public void create(String name, ByteBuffer content) throws IOException {
        try {
            put(name, content, filesWithDigests.getAndUpdate(left -> Math.max(0, left - 1)) > 0);
        } catch (IOException e) {
            filesWithDigests.set(FILES_WITH_DIGESTS); // the server may have closed the connection instead of refusing
            throw e;
        }
    }

    private void put(String name, ByteBuffer content, boolean withDigests) throws IOException {
        Map<String, String> headers = new TreeMap<>(checksums(content, withDigests));
        headers.put("content-type", "application/octet-stream");
        boolean conditional = hasConditionalWrites;
        if (conditional) {
            headers.put("if-none-match", "*");
        } else if (read(name).isPresent()) {
            return;
        }
        S3Response response = client.send(new S3Request("PUT", uri(name), headers, Optional.of(content)));
        if (!withDigests && mayNeedDigests(response)) {
            filesWithDigests.set(FILES_WITH_DIGESTS);
            put(name, content, true);
        } else if (conditional && isNotImplemented(response)) {
            hasConditionalWrites = false;
            put(name, content, withDigests);
        } else if (response.status() != EXISTS) {
            response.requireSuccess(bucket, "s3:PutObject");
        }
    }

    /**
     * SHA-256 and MD5 take longer than the rest of an upload. TLS protects the body, so a CRC is enough there. The
     * signature adds the SHA-256 unless the payload is unsigned.
     */
    private Map<String, String> checksums(ByteBuffer content, boolean withDigests) {
        Base64.Encoder base64 = Base64.getEncoder();
        if (withDigests) {
            return Map.of("content-md5", base64.encodeToString(Hashes.digest("MD5", content)));
        }
        return client.usesTls()
                ? Map.of(
                        S3Signature.PAYLOAD,
                        "UNSIGNED-PAYLOAD",
                        "x-amz-checksum-crc32c",
                        base64.encodeToString(Hashes.crc32c(content)))
                : Map.of();
    }

    /** Object Lock can require the MD5, a bucket policy the SHA-256, and older servers know no CRC. */
    private boolean mayNeedDigests(S3Response response) {
        return response.status() == BAD_REQUEST
                || (client.usesTls() && (response.status() == FORBIDDEN || response.status() == NOT_IMPLEMENTED));
    }

    private static boolean isNotImplemented(S3Response response) {
        return response.status() == NOT_IMPLEMENTED
                || (response.status() == BAD_REQUEST && response.code().equals("NotImplemented"));
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        S3Response response = client.send(new S3Request("GET", uri(name)));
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
        return client.send(new S3Request("GET", URI.create(address + "/?" + query)))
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
        S3Response response = client.send(new S3Request("DELETE", uri(name)));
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
