package io.arkeeper.core;

import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The secret that a member's control port requires with {@code auth.controlToken}. Each member process makes its own
 * and writes it into a file in its container, so only the permission to exec gives it.
 */
public record ControlToken(String text) {

    /** Names the file. */
    public static final String VARIABLE = "ARKEEPER_CONTROL_TOKEN_FILE";

    /** The chart's path. A response never chooses the file, or any listener could have a command send any file. */
    public static final String FILE_IN_POD = "/tmp/arkeeper-control-token";

    public static final String HEADER = "Authorization";

    public static final int REFUSED = 403;

    /** Commands of other versions recognise these words, so they never change. */
    private static final String REFUSAL_START = "auth.controlToken is set";

    public static final String REFUSAL = REFUSAL_START
            + ", and the token is missing or wrong; use arkeeper, or send the header"
            + " 'Authorization: Bearer TOKEN' with the content of " + FILE_IN_POD + " in the member's container";

    private static final int BYTES = 32;

    /** @param random must be unpredictable */
    public static ControlToken random(RandomGenerator random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return new ControlToken(HexFormat.of().formatHex(bytes));
    }

    /** Empty if the content of a file is no token. */
    public static Optional<ControlToken> parse(String content) {
        return Optional.of(content.strip())
                .filter(text -> text.matches("[0-9a-f]{" + 2 * BYTES + "}"))
                .map(ControlToken::new);
    }

    /** Whether a member refused a request for its token. It has not carried out that request. */
    public static boolean isRefusal(int status, String body) {
        return status == REFUSED && body.startsWith(REFUSAL_START);
    }

    /** The value of {@link #HEADER}. */
    public String header() {
        return "Bearer " + text;
    }

    @Override
    public String toString() {
        return "a control token";
    }
}
