package io.arkeeper.cli.operation.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Masks known secrets in any text, also as hex and Base64, and whatever has the form of a credential. */
final class Masker {
    static final String MASK = "[masked]";

    /** A shorter secret is masked only as a word of its own, and not in other encodings: it is part of many words. */
    static final int SHORTEST_PART = 6;

    /** The masks of a shorter one, such as 1, would give it away and ruin the metrics. */
    private static final int SHORTEST_WORD = 3;

    private static final String VALUE = "(\"[^\"\\n]*+\"|'[^'\\n]*+'|\\S++)";
    private static final Pattern URL_PASSWORD = Pattern.compile("://[^\\s/:@]*+:([^\\s@]++)@");
    private static final Pattern DIGEST = Pattern.compile("digest[:,]'?[^:\\s]++:([^:\\s,;}\\]]++)");
    private static final Pattern ASSIGNED = Pattern.compile("(?:=|\":\\s*\")[\"']?([^\\s\"',;]{6,}+)");

    /** The first group of each is masked. */
    private static final List<Pattern> CREDENTIALS = List.of(
            Pattern.compile("(?s)PRIVATE KEY-----(.+?)(?:-----END|\\z)"),
            Pattern.compile("://([^\\s/]+)@"),
            URL_PASSWORD,
            Pattern.compile("://[^\\s?]{1,500}+\\?([^\\s\"']++)"),
            DIGEST,
            Pattern.compile(":([A-Za-z0-9+/]{27}=|[A-Za-z0-9+/]{43}=)"), // USER:HASH of the digest scheme
            Pattern.compile("(eyJ[\\w-]{8,}+\\.[\\w.-]++)"), // a JSON Web Token
            Pattern.compile("(?:Bearer|Basic) (\\S{8,}+)"),
            Pattern.compile(
                    "(?i)(?:passw(?:or)?d|secret|token|credential|signature|(?:access|api|private|secret).?key)s?+ ?= ?"
                            + VALUE),
            Pattern.compile("(?i)(?:passw(?:or)?d\"?|(?:secret|token)\"): ?" + VALUE),
            Pattern.compile("[\\[ ]auth:([^:\\n][^\\n]*):(?:[0-9]++]|[cdrwa]++\\b)"), // auth:USER:PASSWORD in an ACL
            // a client that confuses the arguments of its login
            Pattern.compile("(?:No authentication provider for scheme: |No password found for user: )([^\\n]++)"),
            Pattern.compile("User '([^\\n]*)' not found in list"),
            Pattern.compile("(?<![\\w-])-D[\\w.-]++=" + VALUE),
            Pattern.compile("(?:Invalid value|Unsupported value|For input string): ([^\\n]++)"));

    private final Map<Integer, Set<String>> partsByStart = new HashMap<>();
    private final Set<String> words = new HashSet<>();

    /** The passwords in URLs and the hashes in ACLs. */
    static Stream<String> credentialsIn(String text) {
        return Stream.of(URL_PASSWORD, DIGEST).flatMap(pattern -> firstGroups(pattern, text));
    }

    private static Stream<String> firstGroups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }

    /** The entry of a Secret, which may be binary. */
    void add(byte[] secret) {
        addEncoded(secret);
        add(new String(secret, UTF_8));
    }

    /** Also each of its lines, and the values of options and JSON fields in it. */
    void add(String secret) {
        Stream.of(secret.lines(), firstGroups(ASSIGNED, secret), credentialsIn(secret))
                .flatMap(parts -> parts)
                .map(String::strip)
                .filter(part ->
                        part.codePoints().anyMatch(Character::isLetterOrDigit) || part.length() >= SHORTEST_PART)
                .filter(part -> !part.startsWith("-----BEGIN ") && !part.startsWith("-----END "))
                .forEach(part -> {
                    addExactly(part);
                    addExactly(URLEncoder.encode(part, UTF_8));
                    addEncoded(part.getBytes(UTF_8));
                });
    }

    void addExactly(String text) {
        if (text.length() >= SHORTEST_PART) {
            partsByStart.computeIfAbsent(start(text, 0), _ -> new HashSet<>()).add(text);
        } else if (text.strip().length() >= SHORTEST_WORD) {
            words.add(text);
        }
    }

    private void addEncoded(byte[] secret) {
        if (secret.length == 0) {
            return;
        }
        addExactly(Base64.getEncoder().encodeToString(secret));
        if (secret.length < SHORTEST_PART) {
            return;
        }
        addExactly(HexFormat.of().formatHex(secret));
        addExactly(HexFormat.of().withUpperCase().formatHex(secret));
        for (int skipped = 0; skipped < 3; skipped++) { // inside a longer text, it starts anywhere in a group of three
            byte[] groups = Arrays.copyOfRange(secret, skipped, skipped + (secret.length - skipped) / 3 * 3);
            addExactly(Base64.getEncoder().encodeToString(groups));
            addExactly(Base64.getUrlEncoder().encodeToString(groups));
        }
    }

    private static int start(String text, int at) {
        int hash = 0;
        for (int i = 0; i < SHORTEST_PART; i++) {
            hash = hash * 31 + text.charAt(at + i);
        }
        return hash;
    }

    /** Everything is searched in the original text, so that masking one secret does not leave the rest of another. */
    String mask(String text) {
        BitSet hidden = new BitSet();
        markParts(text, hidden);
        ClientTexts.mark(text, hidden);
        words.forEach(word -> markWord(word, text, hidden));
        for (Pattern credential : CREDENTIALS) {
            for (Matcher found = credential.matcher(text); found.find(); ) {
                hidden.set(found.start(1), found.end(1));
            }
        }
        StringBuilder masked = new StringBuilder();
        int shown = 0;
        for (int next = hidden.nextSetBit(0); next >= 0; next = hidden.nextSetBit(shown)) {
            masked.append(text, shown, next).append(MASK);
            shown = hidden.nextClearBit(next);
        }
        return withoutControls(masked.append(text, shown, text.length()));
    }

    /** Masks the keys and texts of maps and lists, before JSON or YAML escapes them. */
    Object maskAll(Object tree) {
        if (tree instanceof Map<?, ?> fields) {
            Map<String, Object> masked = new LinkedHashMap<>();
            fields.forEach((key, value) -> masked.put(mask(String.valueOf(key)), maskAll(value)));
            return masked;
        }
        if (tree instanceof List<?> items) {
            return new ArrayList<>(items.stream().map(this::maskAll).toList()); // YAML makes aliases of shared lists
        }
        return tree instanceof String text ? mask(text) : tree;
    }

    private void markParts(String text, BitSet hidden) {
        for (int at = 0; at + SHORTEST_PART <= text.length(); at++) {
            for (String part : partsByStart.getOrDefault(start(text, at), Set.of())) {
                if (text.startsWith(part, at)) {
                    hidden.set(at, at + part.length());
                }
            }
        }
    }

    private static void markWord(String word, String text, BitSet hidden) {
        for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
            if (!isInWord(text, at - 1) && !isInWord(text, at + word.length())) {
                hidden.set(at, at + word.length());
            }
        }
    }

    private static boolean isInWord(String text, int at) {
        return at >= 0 && at < text.length() && Character.isLetterOrDigit(text.charAt(at));
    }

    /** They could hide text from a reader in a terminal. */
    private static String withoutControls(StringBuilder text) {
        for (int at = 0; at < text.length(); at++) {
            char each = text.charAt(at);
            if ((Character.isISOControl(each) && each != '\n' && each != '\t')
                    || Character.getType(each) == Character.FORMAT) {
                text.setCharAt(at, '?');
            }
        }
        return text.toString();
    }
}
