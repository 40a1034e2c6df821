package io.arkeeper.core.adopt;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.InvalidSettings;
import io.arkeeper.core.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The servers of the old ensemble, in the order of their ids. */
public record OldServers(List<OldServer> all) {
    private static final int MOST = 64; // each costs every member a thread and a connection
    private static final int FIRST_FOLLOWING_ID = 81; // no member has it, and below 128 session ids are positive

    public OldServers {
        all = all.stream().sorted(Comparator.comparingLong(OldServer::id)).toList();
        if (all.size() > MOST) {
            throw new InvalidSetting("the number of old servers", all.size(), "at most " + MOST, "omit the observers");
        }
        if (all.stream().noneMatch(server -> server.role() == Role.VOTER)) {
            throw new InvalidSetting(
                    "no old server votes; list each server.N line of the old zoo.cfg. A standalone server"
                            + " has none and cannot be followed: stop it and move its data, see docs/migrate.md");
        }
        requireDistinct(all, server -> "the id " + server.id());
        requireDistinct(all, server -> "the address " + server.host() + ":" + server.electionPort());
    }

    private static void requireDistinct(List<OldServer> servers, Function<OldServer, String> property) {
        Set<String> seen = new HashSet<>();
        for (OldServer server : servers) {
            if (!seen.add(property.apply(server))) {
                throw new InvalidSetting(
                        "two old servers have %s; list each one once".formatted(property.apply(server)));
            }
        }
    }

    /**
     * Reads {@code 1=zk1:2888:3888,2=…}, or the lines of {@code zoo.cfg}.
     *
     * @throws InvalidSettings with each entry that cannot be read
     * @throws InvalidSetting where the entries are no ensemble
     */
    public static OldServers parse(String text) {
        List<OldServer> servers = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String entry :
                text.replaceAll("(?U)\\s+", " ").replaceAll(" ?= ?", "=").split("[ ,，]")) {
            try {
                if (!entry.isEmpty()) {
                    servers.add(OldServer.parse(entry));
                }
            } catch (InvalidSetting e) {
                problems.add(e.getMessage());
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidSettings(problems);
        }
        return new OldServers(servers);
    }

    public List<OldServer> voters() {
        return all.stream().filter(server -> server.role() == Role.VOTER).toList();
    }

    public int majority() {
        return voters().size() / 2 + 1;
    }

    /** Whether both are the same ensemble, as far as addresses tell. */
    public boolean sharesServerWith(OldServers other) {
        return !Collections.disjoint(all, other.all);
    }

    public boolean has(long id) {
        return all.stream().anyMatch(server -> server.id() == id);
    }

    /** The id of a member while it follows. It is the first byte of session ids, so no old server may end in it. */
    public long followingId(int ordinal) {
        return LongStream.iterate(FIRST_FOLLOWING_ID, id -> id + 1)
                .filter(id -> all.stream().noneMatch(server -> (server.id() & 0xff) == id))
                .skip(ordinal)
                .findFirst()
                .orElseThrow();
    }

    /** As {@link #parse} reads it. */
    public String text() {
        return all.stream().map(OldServer::line).collect(Collectors.joining(","));
    }
}
