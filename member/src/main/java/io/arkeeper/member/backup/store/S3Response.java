package io.arkeeper.member.backup.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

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

/** A response of an S3 server. */
final class S3Response {

    private static final int LONGEST_MESSAGE = 600; // those of Amazon S3 name a user, a key and a policy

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
        return error("Code").filter(code -> code.matches("[\\w.:]{1,80}")).orElse("");
    }

    /** S3's own explanation, as one short line. */
    private Optional<String> message() {
        return error("Message")
                .map(text -> text.replaceAll("[\\p{C}\\s]+", " ").strip())
                .filter(text -> !text.isEmpty())
                .map(text -> text.length() > LONGEST_MESSAGE ? text.substring(0, LONGEST_MESSAGE) + "..." : text);
    }

    private Optional<String> error(String element) {
        return xml().flatMap(xml -> texts(xml, element).findFirst());
    }

    boolean isTooLarge() {
        return status == 413 || (status == 400 && code().matches("EntityTooLarge|MaxMessageLengthExceeded"));
    }

    boolean isAboutEncryption() {
        return advice("").isAboutEncryption();
    }

    /** @param action the name of the request in a bucket policy */
    S3Response requireSuccess(BackupTarget target, String action) throws IOException {
        if (status / 100 != 2) {
            throw new IOException(failure(target, action, advice(action).text()));
        }
        return this;
    }

    String failure(BackupTarget target, String action, String advice) {
        return "%s answers %s with HTTP %s; %s%s"
                .formatted(
                        target,
                        action,
                        summary(),
                        advice,
                        message().map(" (the server says: \"%s\")"::formatted).orElse(""));
    }

    /** The status and the code. */
    String summary() {
        return (status + " " + code()).strip();
    }

    private S3Advice advice(String action) {
        String code = code();
        String said = code.isEmpty()
                ? new String(body, 0, Math.min(body.length, LONGEST_MESSAGE), ISO_8859_1)
                : message().orElse("");
        return new S3Advice(status, code, said, action);
    }
}
