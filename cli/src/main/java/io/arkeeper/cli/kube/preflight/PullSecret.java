package io.arkeeper.cli.kube.preflight;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.kube.objects.SecretView;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.jr.ob.JSON;

/** Reads pull secrets as the kubelet does, and converts them to the format that {@code docker login} writes. */
final class PullSecret {

    private static final String AUTHS = "auths";
    private static final Pattern DECORATION = Pattern.compile("^https?://|/v[12]/?$|/+$");

    private PullSecret() {}

    /** The logins in a Secret of either type, {@code dockerconfigjson} or the older {@code dockercfg}. */
    static Optional<byte[]> config(Tree secret) {
        SecretView data = new SecretView(secret);
        return data.lenientBytes(".dockerconfigjson")
                .or(() -> data.lenientBytes(".dockercfg")
                        .map(logins -> "{\"%s\":%s}"
                                .formatted(AUTHS, new String(logins, UTF_8))
                                .getBytes(UTF_8)));
    }

    /** The same logins, with those for {@code *.example.com} added for this host. */
    static byte[] withoutWildcards(byte[] config, String host) {
        try {
            Map<String, Object> all = new LinkedHashMap<>(JsonText.parse(config));
            if (!(all.get(AUTHS) instanceof Map<?, ?> auths)) {
                return config;
            }
            Map<Object, Object> logins = new LinkedHashMap<>(auths);
            auths.forEach((key, login) ->
                    forHost(key.toString(), host).ifPresent(literal -> logins.putIfAbsent(literal, login)));
            all.put(AUTHS, logins);
            return JSON.std.asBytes(all);
        } catch (IOException e) {
            return config; // the caller reports what is wrong with it
        }
    }

    /** Each part between two dots is matched by itself, as are port and path. */
    private static Optional<String> forHost(String key, String host) {
        String bare = DECORATION.matcher(key).replaceAll("");
        if (!bare.contains("*") && !bare.contains("?")) {
            return Optional.empty();
        }
        int slash = bare.indexOf('/');
        String pattern = slash < 0 ? bare : bare.substring(0, slash);
        String regex = Stream.of(pattern.split("(?=[*?])|(?<=[*?])"))
                .map(part -> switch (part) {
                    case "*" -> "[^.:]*";
                    case "?" -> "[^.:]";
                    default -> Pattern.quote(part);
                })
                .collect(Collectors.joining());
        return host.matches(regex) ? Optional.of(host + (slash < 0 ? "" : bare.substring(slash))) : Optional.empty();
    }
}
