package io.arkeeper.core;

import java.util.Arrays;
import java.util.Properties;

/** Converts the text of one setting. Each method throws {@link InvalidSetting} for text that it cannot convert. */
public final class SettingText {

    private SettingText() {}

    public static boolean truth(Properties properties, String key) {
        String value = properties.getProperty(key, "false").strip();
        return switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new InvalidSetting(key, "'" + value + "'", "true or false", "use false");
        };
    }

    public static int number(Properties properties, String key, int otherwise) {
        String value = properties.getProperty(key);
        if (value == null) {
            return otherwise;
        }
        try {
            return Integer.parseInt(value.strip());
        } catch (NumberFormatException e) {
            throw new InvalidSetting(key, "'" + value + "'", "a whole number", "use " + otherwise);
        }
    }

    public static <E extends Enum<E>> E choice(Properties properties, String key, Class<E> type, E otherwise) {
        String value = properties.getProperty(key, otherwise.name()).strip();
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> constant.name().equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() -> new InvalidSetting(
                        key,
                        "'" + value + "'",
                        "one of " + Arrays.toString(type.getEnumConstants()),
                        "use " + otherwise));
    }
}
