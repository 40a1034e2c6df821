package io.arkeeper.bundle;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Reads the text files of users: UTF-8, or UTF-16 with a byte-order mark, as Windows PowerShell's {@code >} writes it. */
public final class TextFile {

    private TextFile() {}

    /** @throws BundleFailure if the file has another encoding */
    public static String read(Path file) throws IOException {
        return decode(file.toString(), Files.readAllBytes(file));
    }

    /**
     * Decodes what was in a file, without its byte-order mark.
     *
     * @param name its name in messages
     * @throws BundleFailure if the file has another encoding
     */
    public static String decode(String name, byte[] bytes) {
        try (Reader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
            String text = reader.readAllAsString();
            if (text.contains("\0")) { // valid in UTF-8, so a password would silently be another one
                throw refusal(name, "zero bytes, as UTF-16 without a byte-order mark has");
            }
            return text;
        } catch (IOException e) {
            throw refusal(name, "a character of another encoding, such as GBK or Windows-1252");
        }
    }

    private static BundleFailure refusal(String name, String found) {
        return BundleFailure.badInput("%s is not UTF-8 text: it has %s; save it as UTF-8".formatted(name, found));
    }
}
