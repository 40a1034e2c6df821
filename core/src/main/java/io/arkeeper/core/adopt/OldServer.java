package io.arkeeper.core.adopt;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.Role;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code server.N} line of the old ensemble. Unlike a member, it may have any id, and an address as its host.
 *
 * @param host a name, an IPv4 address, or an IPv6 address in brackets
 */
public record OldServer(long id, String host, int quorumPort, int electionPort, Role role) {
    private static final Pattern LINE = Pattern.compile(
            "(?:server\\.)?(\\d{1,18})=(\\[[\\p{XDigit}:.]+]|[\\w.-]+):(\\d{1,5}):(\\d{1,5})"
                    + "(?::(participant|observer))?(?:;[^=]*)?",
            Pattern.CASE_INSENSITIVE);
    private static final int HIGHEST_PORT = 65535;

    static OldServer parse(String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            throw invalid(
                    text, "ID=HOST:QUORUM-PORT:ELECTION-PORT", "copy it from the old zoo.cfg, as in 1=zk1:2888:3888");
        }
        int quorum = Integer.parseInt(line.group(3));
        int election = Integer.parseInt(line.group(4));
        if (quorum == election || Math.min(quorum, election) < 1 || Math.max(quorum, election) > HIGHEST_PORT) {
            throw invalid(text, "two different ports from 1 to 65535", "copy them from the old zoo.cfg");
        }
        if (line.group(2).matches("0\\.0\\.0\\.0|\\[[0:]+]")) {
            throw invalid(text, "an address to connect to", "use the host that the other old servers have for it");
        }
        Role role = Role.OBSERVER.keyword().equalsIgnoreCase(line.group(5)) ? Role.OBSERVER : Role.VOTER;
        return new OldServer(Long.parseLong(line.group(1)), line.group(2), quorum, election, role);
    }

    private static InvalidSetting invalid(String text, String expected, String advice) {
        return new InvalidSetting("an old server", "'" + text + "'", expected, advice);
    }

    /** As {@link OldServers#parse} reads it. */
    public String line() {
        return id + "=" + host + ":" + quorumPort + ":" + electionPort + (role == Role.OBSERVER ? ":observer" : "");
    }
}
