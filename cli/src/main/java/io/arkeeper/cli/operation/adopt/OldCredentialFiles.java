package io.arkeeper.cli.operation.adopt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldCredentials;
import io.arkeeper.core.adopt.OldSettings;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Reads the key store, trust store and JAAS file that an old server's settings name. */
public final class OldCredentialFiles {
    public static final String JAAS = "java.security.auth.login.config";
    private static final int LONGEST = FollowOrder.LONGEST / 3; // two stores in Base64 fit into an order

    /** Where the old server's files are. */
    public interface Source {
        byte[] read(String path) throws IOException;
    }

    private final OldSettings settings;
    private final Source source;

    private OldCredentialFiles(OldSettings settings, Source source) {
        this.settings = settings;
        this.source = source;
    }

    /** @throws InvalidSetting where a file is missing, or the old servers log in with Kerberos */
    public static OldCredentials read(OldSettings settings, Source source) {
        OldCredentialFiles files = new OldCredentialFiles(settings, source);
        return new OldCredentials(
                settings.isTrue("sslQuorum") ? Optional.of(files.tls()) : Optional.empty(),
                settings.isTrue("quorum.auth.serverRequireSasl") ? Optional.of(files.login()) : Optional.empty());
    }

    private OldCredentials.Tls tls() {
        String names = "ssl.quorum.hostnameVerification";
        return new OldCredentials.Tls(
                store("ssl.quorum.keyStore"),
                store("ssl.quorum.trustStore"),
                settings.text(names).isEmpty() || settings.isTrue(names));
    }

    private OldCredentials.Store store(String key) {
        String password = settings.text(key + ".passwordPath").isPresent()
                ? text(key + ".passwordPath").replaceFirst("\\R\\z", "")
                : settings.text(key + ".password").orElse("");
        return new OldCredentials.Store(Base64.getEncoder().encodeToString(file(key + ".location")), password);
    }

    private OldCredentials.Login login() {
        String section = settings.text("quorum.auth.learner.saslLoginContext").orElse("QuorumLearner");
        List<String> all = tokens(text(JAAS));
        int start = Collections.indexOfSubList(all, List.of(section, "{"));
        List<String> own = all.stream()
                .skip(start < 0 ? all.size() : start)
                .takeWhile(token -> !token.equals("}"))
                .toList();
        return new OldCredentials.Login(option(own, "username", section), option(own, "password", section));
    }

    private static String option(List<String> tokens, String name, String section) {
        int at = Collections.indexOfSubList(tokens, List.of(name, "="));
        if (at < 0 || at + 2 >= tokens.size()) {
            throw new InvalidSetting(
                    "the old JAAS file has no %s in the section %s. Members cannot log in at old servers with Kerberos: set quorum.auth.serverRequireSasl=false on those first"
                            .formatted(name, section));
        }
        return tokens.get(at + 2);
    }

    /** As the JDK reads a JAAS file. Its own reader needs a file on this machine. */
    private static List<String> tokens(String text) {
        StreamTokenizer reader = new StreamTokenizer(new StringReader(text));
        "$_*".chars().forEach(sign -> reader.wordChars(sign, sign));
        reader.slashSlashComments(true);
        reader.slashStarComments(true);
        List<String> tokens = new ArrayList<>();
        try {
            while (reader.nextToken() != StreamTokenizer.TT_EOF) {
                tokens.add(reader.sval != null ? reader.sval : String.valueOf((char) reader.ttype));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return tokens;
    }

    /** As the old server reads it, so a comment in another encoding does no harm. */
    private String text(String key) {
        return new String(file(key), UTF_8).replaceFirst("^\\uFEFF", "");
    }

    private byte[] file(String key) {
        String path = settings.text(key)
                .orElseThrow(() -> new InvalidSetting(
                        "the old servers use TLS or SASL between them, and their settings lack %s; add it"
                                .formatted(key)));
        try {
            byte[] bytes = source.read(path);
            if (bytes.length > LONGEST) {
                throw new InvalidSetting(path, "too large", "at most " + LONGEST + " bytes", "check " + key);
            }
            return bytes;
        } catch (IOException e) {
            throw new InvalidSetting("%s cannot be read (%s); check %s"
                    .formatted(path, e.getClass().getSimpleName(), key));
        }
    }
}
