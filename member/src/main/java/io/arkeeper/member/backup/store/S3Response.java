package io.arkeeper.member.backup.store;

import io.arkeeper.core.backup.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** A response of an S3 server, and what to do about an error. */
final class S3Response {

    private final int status;
    private final byte[] body;

    S3Response(int status, byte[] body) {
        this.status = status;
        this.body = body;
    }

    int status() {
        return status;
    }

    byte[] body() {
        return body;
    }

    /** A proxy can end an idle connection with 408. 409 is the answer to one of two conditional writes at once. */
    boolean isTemporary() {
        return Set.of(408, 409, 429, 500, 502, 503, 504).contains(status);
    }

    /** Empty where the body is not XML, such as the error page of a proxy. */
    Optional<Document> xml() {
        try {
            DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultInstance();
            parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            var parser = parsers.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler()); // the default prints to standard error
            return Optional.of(parser.parse(new ByteArrayInputStream(body)));
        } catch (ParserConfigurationException | SAXException | IOException e) {
            return Optional.empty();
        }
    }

    static Stream<String> texts(Document xml, String element) {
        NodeList found = xml.getElementsByTagName(element);
        return IntStream.range(0, found.getLength()).mapToObj(i -> found.item(i).getTextContent());
    }

    /** S3's error code, or empty. */
    String code() {
        return xml().flatMap(xml -> texts(xml, "Code").findFirst())
                .filter(code -> code.matches("[\\w.]{1,80}"))
                .orElse("");
    }

    /** @param action the name of the request in a bucket policy */
    S3Response requireSuccess(BackupTarget target, String action) throws IOException {
        if (status / 100 != 2) {
            throw new IOException("%s answers %s with HTTP %s; %s"
                    .formatted(target, action, (status + " " + code()).strip(), advice(action)));
        }
        return this;
    }

    private String advice(String action) {
        return switch (code()) {
            case "NoSuchBucket" -> "create the bucket, or correct backup.target";
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
                "correct the credentials in the Secret of backup.s3.existingSecret";
            case "RequestTimeTooSkewed" -> "set the clocks of the node and the server";
            case "AuthorizationHeaderMalformed", "PermanentRedirect", "TemporaryRedirect" ->
                "set backup.s3.region and backup.s3.endpoint to those of the bucket";
            case String code
            when status == 507 || code.contains("Quota") ->
                "it is full: give the bucket more room, or lower backup.retentionDays";
            case String _ when status == 401 || status == 403 -> "allow %s for these credentials".formatted(action);
            default -> "check backup.s3.endpoint and the server's log";
        };
    }
}
