package io.arkeeper.core;

import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Settings as ZooKeeper reads them: a properties file in ISO 8859-1. {@code Properties.store} would also escape each
 * colon, which people and scripts that read the file do not expect.
 */
public final class PropertiesText {

    private PropertiesText() {}

    /** One line of ASCII for each key, in the order of the map. Keys must need no escapes. */
    public static String of(Map<String, ?> settings) {
        return settings.entrySet().stream()
                .map(key -> key.getKey() + "=" + escaped(String.valueOf(key.getValue())) + "\n")
                .collect(Collectors.joining());
    }

    private static String escaped(String value) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c < ' ' || c > '~' || c == '\\' || (c == ' ' && i == 0)) {
                text.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }
}
