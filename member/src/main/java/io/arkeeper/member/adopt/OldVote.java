package io.arkeeper.member.adopt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.report.OldState;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An old server's answer on its election port. A server answers each notification of a peer that has no vote, and is
 * not affected by it.
 *
 * @param leader the server that it follows or votes for
 * @param config its configuration; empty for ZooKeeper 3.4, which does not send one
 */
record OldVote(OldState state, long leader, Optional<String> config) {
    private static final List<OldState> STATES =
            List.of(OldState.LOOKING, OldState.FOLLOWING, OldState.LEADING, OldState.OBSERVING); // by their numbers
    private static final Pattern VOTER = Pattern.compile("(?m)^server\\.(\\d{1,18})=.*:participant");
    private static final int SHORTEST = 28; // bytes, as in FastLeaderElection
    private static final int LONGEST = 512 * 1024;
    private static final int VERSION_AT = 36;
    private static final int CONFIG_AT = 44;
    private static final int WITH_CONFIG = 2;

    /**
     * A notification with its length. Servers log each one that has no configuration of at least two voters. They never
     * use one of version 0.
     */
    static byte[] question() {
        byte[] config = "server.1=127.0.0.1:1:2\nserver.2=127.0.0.1:3:4\nversion=0".getBytes(UTF_8);
        int length = CONFIG_AT + config.length;
        return ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(length)
                .putInt(STATES.indexOf(OldState.OBSERVING))
                .position(Integer.BYTES + VERSION_AT)
                .putInt(WITH_CONFIG)
                .putInt(config.length)
                .put(config)
                .array();
    }

    static OldVote read(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < SHORTEST || length > LONGEST) {
            throw new IOException("its answer is not a vote");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        ByteBuffer message = ByteBuffer.wrap(bytes);
        int state = message.getInt();
        if (state < 0 || state >= STATES.size()) {
            throw new IOException("its answer is not a vote");
        }
        return new OldVote(
                STATES.get(state),
                message.getLong(),
                length > CONFIG_AT
                        ? Optional.of(new String(bytes, CONFIG_AT, length - CONFIG_AT, UTF_8))
                        : Optional.empty());
    }

    Optional<Set<Long>> voters() {
        return config.map(OldVote::votersIn);
    }

    /** Whether a quorum can be less than a majority. */
    boolean hasGroups() {
        return config.filter(text -> text.lines().anyMatch(line -> line.startsWith("group.")))
                .isPresent();
    }

    private static Set<Long> votersIn(String config) {
        return VOTER.matcher(config)
                .results()
                .map(line -> Long.valueOf(line.group(1)))
                .collect(Collectors.toSet());
    }
}
