package io.arkeeper.member.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** AWS Signature Version 4 in the Authorization header, with the payload in a single chunk. */
final class S3Signature {

    static final String PAYLOAD = "x-amz-content-sha256";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String accessKey;
    private final String secretKey;
    private final String region;

    S3Signature(String accessKey, String secretKey, String region) {
        this.accessKey = accessKey;
        this.secretKey = secretKey;
        this.region = region;
    }

    /** S3's UriEncode: only letters, digits and {@code -._~} stay. */
    static String encode(String text) {
        return URLEncoder.encode(text, UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    /** Adds the body's SHA-256 unless the request has {@link #PAYLOAD}. */
    S3Request signed(S3Request given, Instant now) {
        String time = TIME.format(now);
        URI uri = given.uri();
        SortedMap<String, String> headers = new TreeMap<>(given.headers());
        headers.putAll(Map.of("host", uri.getRawAuthority(), "x-amz-date", time));
        String payload =
                headers.computeIfAbsent(PAYLOAD, _ -> Hashes.sha256(given.body().orElse(ByteBuffer.allocate(0))));
        String names = String.join(";", headers.keySet());
        String lines = headers.entrySet().stream()
                .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                .collect(Collectors.joining());
        String request = String.join(
                "\n",
                given.method(),
                uri.getRawPath(),
                Objects.requireNonNullElse(uri.getRawQuery(), ""),
                lines,
                names,
                payload);
        String scope = String.join("/", time.substring(0, 8), region, "s3", "aws4_request");
        byte[] key = ("AWS4" + secretKey).getBytes(UTF_8);
        for (String step : scope.split("/")) {
            key = Hashes.hmac(key, step);
        }
        byte[] signature = Hashes.hmac(
                key, String.join("\n", "AWS4-HMAC-SHA256", time, scope, Hashes.sha256(UTF_8.encode(request))));
        headers.put(
                "authorization",
                "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                        .formatted(accessKey, scope, names, HexFormat.of().formatHex(signature)));
        return new S3Request(given.method(), uri, headers, given.body());
    }
}
