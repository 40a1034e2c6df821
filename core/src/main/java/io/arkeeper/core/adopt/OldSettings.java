package io.arkeeper.core.adopt;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.Limits;
import io.arkeeper.core.QuorumTimings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of an old server, and what they mean for the new ensemble. */
public final class OldSettings {
    private static final Map<String, String> VALUES =
            new TreeMap<>(Map.of("tickTime", "tickTimeMs", "maxClientCnxns", "clientCnxns"));

    /** Keys that change what clients see, or how stored data are read. */
    private static final List<String> KEPT = List.of(
            "minSessionTimeout",
            "maxSessionTimeout",
            "DigestAuthenticationProvider.digestAlg",
            "emulate353TTLNodes",
            "enforceQuota",
            "localSessionsEnabled",
            "localSessionsUpgradingEnabled",
            "kerberos.removeHostFromPrincipal",
            "kerberos.removeRealmFromPrincipal");

    private static final Pattern CLIENTS = Pattern.compile("[^;]*;(?:([^;]+):)?(\\d{1,5})(?:;.*)?");

    private final Map<String, String> keys = new TreeMap<>();

    /** @param given the keys of {@code zoo.cfg} and the system properties, with or without {@code zookeeper.} */
    public OldSettings(Map<String, String> given) {
        given.forEach((key, value) -> keys.put(key.strip().replaceFirst("^zookeeper\\.", ""), value.strip()));
    }

    public Optional<String> text(String key) {
        return Optional.ofNullable(keys.get(key)).filter(value -> !value.isEmpty());
    }

    public boolean isTrue(String key) {
        return text(key).filter(value -> value.matches("(?i)true|yes")).isPresent();
    }

    /**
     * The chart's values that keep the old behaviour, as YAML. Members wait for each other at least as long as by
     * default, however short the old tick is.
     *
     * @throws InvalidSetting where a number cannot be read
     */
    public String values() {
        return valuesWith(Map.of());
    }

    /** The same with more values. */
    public String valuesWith(Map<String, Integer> more) {
        StringJoiner yaml = new StringJoiner(", ", "{", "}\n");
        more.forEach((value, number) -> yaml.add(value + ": " + number));
        VALUES.forEach((key, value) -> number(key).ifPresent(number -> yaml.add(value + ": " + number)));
        if (Stream.of("tickTime", "initLimit", "syncLimit").anyMatch(keys::containsKey)) {
            long sync = ticks("syncLimit", QuorumTimings.DEFAULT.syncTicks());
            yaml.add("syncTicks: " + sync);
            yaml.add("initTicks: " + Math.max(sync, ticks("initLimit", QuorumTimings.DEFAULT.initTicks())));
        }
        number("jute.maxbuffer")
                .filter(bytes -> bytes > Limits.DEFAULT.requestBytes())
                .ifPresent(bytes -> yaml.add("limits: {requestBytes: " + bytes + "}"));
        List<String> kept = KEPT.stream()
                .flatMap(key -> text(key).map(value -> key + ": '" + value.replace("'", "''") + "'").stream())
                .toList();
        if (!kept.isEmpty()) {
            yaml.add("extraConfig: {" + String.join(", ", kept) + "}");
        }
        return yaml.toString();
    }

    private long ticks(String key, int standard) {
        long standardTick = QuorumTimings.DEFAULT.tick().toMillis();
        long tick = Math.max(1, number("tickTime").orElse(standardTick));
        return Math.max(number(key).orElse((long) standard), Math.ceilDiv(standard * standardTick, tick));
    }

    private Optional<Long> number(String key) {
        try {
            return text(key).map(value -> value.matches("\\d+") ? Long.valueOf(value) : Long.decode(value));
        } catch (NumberFormatException e) {
            throw new InvalidSetting("the old " + key, "'" + keys.get(key) + "'", "a whole number", "correct it");
        }
    }

    /** Whether a quorum can be less than a majority. */
    public boolean hasGroups() {
        return keys.keySet().stream().anyMatch(key -> key.matches("(group|weight)[.][0-9]+"));
    }

    /** Why no member can follow such servers. */
    public Optional<String> obstacle() {
        return Optional.of("the old ensemble has a hierarchical quorum; remove its group and weight lines and restart"
                        + " its servers, or move its volumes in")
                .filter(_ -> hasGroups());
    }

    /** @param host empty for all addresses */
    public record ClientPort(Optional<String> host, int number) {}

    /** Where a server takes clients without TLS: behind the semicolon of its line, or in keys of their own. */
    public Optional<ClientPort> clientPort(long id) {
        Optional<Matcher> line = text("server." + id).map(CLIENTS::matcher).filter(Matcher::matches);
        Optional<String> host = line.isPresent() ? line.map(found -> found.group(1)) : text("clientPortAddress");
        return line.map(found -> found.group(2))
                .or(() -> text("clientPort").filter(port -> port.matches("\\d{1,5}")))
                .map(port -> new ClientPort(
                        host.map(name -> name.replaceAll("[\\[\\]]", "")).filter(name -> !name.matches("[0.:]+")),
                        Integer.parseInt(port)));
    }

    /** Since ZooKeeper 3.10 it may follow a second semicolon in the servers' lines. */
    public Optional<String> secureClientPort() {
        return text("secureClientPort")
                .or(() -> keys.entrySet().stream()
                        .filter(entry -> entry.getKey().startsWith("server."))
                        .map(entry -> entry.getValue().split(";"))
                        .filter(parts -> parts.length == 3)
                        .map(parts -> parts[2].substring(parts[2].lastIndexOf(':') + 1))
                        .findFirst());
    }

    /** What clients may miss at the new members, a sentence each. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (isTrue("skipACL")) {
            warnings.add(
                    "the old servers skip ACLs and the new members check them; correct the ACLs before clients move");
        }
        if (keys.keySet().stream().anyMatch(key -> key.matches(".*super(Digest|User|Password).*"))) {
            warnings.add("the old superuser is a normal user at the new members; administrators use 'arkeeper zk'");
        }
        if (secureClientPort().isPresent()) {
            warnings.add("the old servers have a TLS port for clients; the new members need tls.enabled for one");
        }
        if (keys.values().stream().anyMatch(value -> value.endsWith(".SASLAuthenticationProvider"))) {
            warnings.add("clients may log in with SASL; the new members need auth.users or auth.kerberos for that");
        }
        if (isTrue("enforce.auth.enabled") || isTrue("sessionRequireClientSASLAuth")) {
            warnings.add("the old servers refuse clients without a login; the new members need auth.required for that");
        }
        if (isTrue("localSessionsEnabled")) {
            warnings.add("local sessions exist on one server only, so they end when their clients move");
        }
        return warnings;
    }
}
