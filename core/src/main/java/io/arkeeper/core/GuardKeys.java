package io.arkeeper.core;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Keys of {@code zoo.cfg} with which {@code extraConfig} can remove a guard. They take effect, and chart and member warn. */
public final class GuardKeys {

    /**
     * @param removedBy the values that remove the guard, as a regular expression that Java and Helm read alike
     * @param loss what happens without the guard
     */
    public record Guard(String removedBy, String loss) {}

    private static final String NOT_POSITIVE = "-[0-9]+|0+";
    private static final Guard MULTI_READ = new Guard(NOT_POSITIVE, "one multiRead can use up a member's heap");

    private static final Map<String, Guard> GUARDS = Map.of(
            "serverCnxnFactory",
            new Guard(
                    ".+",
                    "the plaintext port no longer limits the memory of requests and answers, blocks no address and"
                            + " does not audit the superuser; stockZooKeeper=true keeps these guards"),
            "nio.numWorkerThreads",
            new Guard(NOT_POSITIVE, "one client that does not read its answer can block all plaintext clients"),
            "multiRead.maxOps",
            MULTI_READ,
            "multiRead.maxResponseBytes",
            MULTI_READ,
            "observerMasterPort",
            new Guard("0*[1-9][0-9]*", "followers open a port for observers that has no connection filter"),
            "digest.enabled",
            new Guard("[^tT].*", "a member whose data differ from the leader's is not noticed"),
            "forceSync",
            new Guard("no", "a power loss can lose acknowledged writes"));

    private GuardKeys() {}

    public static Map<String, Guard> all() {
        return GUARDS;
    }

    /** A sentence for each key that removes a guard. */
    static List<String> warnings(SortedMap<String, String> given) {
        return given.entrySet().stream()
                .flatMap(entry -> Stream.ofNullable(GUARDS.get(OwnedKeys.plain(entry.getKey())))
                        .filter(guard -> entry.getValue().strip().matches(guard.removedBy()))
                        .map(guard -> "extraConfig.%s is '%s', which removes a guard: %s"
                                .formatted(entry.getKey(), entry.getValue(), guard.loss())))
                .toList();
    }
}
