package io.arkeeper.core.adopt;

import io.arkeeper.core.database.Zxid;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What an old server said of its data. It comes from the command {@code srvr}, which no whitelist can turn off.
 *
 * <p>A server reads its zxid and then counts its znodes, without a lock. So it is asked twice, and the count belongs to
 * a transaction between the two zxids.
 *
 * @param mode leader, follower, observer, standalone or read-only
 * @param minor the 4 of version 3.4, which lacks {@code /zookeeper/config}; later versions may add that to its data
 */
public record OldReading(long zxid, long laterZxid, long znodes, String mode, int minor) {

    public static final String QUESTION = "srvr";

    private static final int FIRST_WITH_CONFIG = 5;
    private static final int FIRST_WITH_DIGESTS = 6;
    private static final Pattern ANSWER =
            Pattern.compile("(?s)version: \\d+[.](\\d{1,3}).*?\\RZxid: 0x(\\p{XDigit}{1,15})\\R"
                    + "Mode: ([a-z-]+)\\RNode count: (\\d{1,18})\\R");

    /** How a copy relates to what the server said. */
    public enum Match {
        /** It has the server's zxid, and had the same number of znodes there. */
        SAME,
        /** It has the server's zxid. Later transactions hide how many znodes it had there. */
        REACHED,
        /** It ends before the server's zxid. */
        BEHIND,
        /** It ends with the server's zxid, and has another number of znodes. */
        DIFFERENT
    }

    /**
     * A copy of the old data.
     *
     * @param zxid its last transaction
     * @param epoch of the last leader that it was in step with
     * @param fewest with {@code most}, the numbers of znodes that it had while the server counted
     */
    public record Copy(long zxid, long epoch, long fewest, long most) {}

    /** @param answers two of them; empty if the server does not serve, or the text is something else */
    public static Optional<OldReading> parse(String answers) {
        List<OldReading> each = ANSWER.matcher(answers)
                .results()
                .map(answer -> new OldReading(
                        Long.parseLong(answer.group(2), 16),
                        0,
                        Long.parseLong(answer.group(4)),
                        answer.group(3),
                        Integer.parseInt(answer.group(1))))
                .toList();
        if (each.size() != 2) {
            return Optional.empty();
        }
        OldReading first = each.getFirst();
        return Optional.of(new OldReading(first.zxid, each.getLast().zxid, first.znodes, first.mode, first.minor));
    }

    /** Whether the server answered that it has no leader. */
    public static boolean isRefusal(String answers) {
        return answers.contains("not currently serving");
    }

    public boolean leads() {
        return mode.equals("leader") || mode.equals("standalone");
    }

    public boolean hasDigests() {
        return minor >= FIRST_WITH_DIGESTS;
    }

    /** A new leader reports the first zxid of its epoch, which belongs to no transaction. */
    public Match compare(Copy copy) {
        boolean isReached = copy.zxid >= zxid || (Zxid.counter(zxid) == 0 && copy.epoch >= Zxid.epoch(zxid));
        if (!isReached) {
            return Match.BEHIND;
        }
        if (znodes <= copy.most && znodes + (minor < FIRST_WITH_CONFIG ? 1 : 0) >= copy.fewest) {
            return Match.SAME;
        }
        return copy.zxid <= zxid && zxid == laterZxid ? Match.DIFFERENT : Match.REACHED;
    }

    /** As in {@code zxid 0x100000003 and 12 znodes}. */
    public String inWords() {
        return "zxid %s and %d znodes%s"
                .formatted(Zxid.text(zxid), znodes, minor < FIRST_WITH_CONFIG ? " (3.4 has no /zookeeper/config)" : "");
    }

    /** As {@link #fromText} reads it. */
    public String text() {
        return zxid + "," + laterZxid + "," + znodes + "," + mode + "," + minor;
    }

    public static OldReading fromText(String text) {
        String[] parts = text.split(",");
        return new OldReading(
                Long.parseLong(parts[0]),
                Long.parseLong(parts[1]),
                Long.parseLong(parts[2]),
                parts[3],
                Integer.parseInt(parts[4]));
    }
}
