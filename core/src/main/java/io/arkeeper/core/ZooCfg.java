package io.arkeeper.core;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the static half of {@code zoo.cfg}; the ensemble's members are in the dynamic file it points to.
 *
 * <p>Only settings that never change between two starts belong here, because ZooKeeper itself rewrites the file when
 * the configuration changes.
 *
 * @param timings tickTime, initLimit, syncLimit
 * @param clientCnxns connections per client address, 0 = unlimited
 * @param snapRetain snapshots kept by the purge
 * @param purgeHours hours between purges, 0 = only when a volume runs low
 * @param others further keys with their values, none of them {@link OwnedKeys reserved} or {@link NumberKeys unusable}
 * @param limits how much of the member's resources clients can use
 * @param auditLog whether each change that a client makes is logged
 */
public record ZooCfg(
        QuorumTimings timings,
        int clientCnxns,
        int snapRetain,
        int purgeHours,
        SortedMap<String, String> others,
        Limits limits,
        boolean auditLog) {

    /** The class to which ZooKeeper passes each change. */
    public static final String AUDIT_CLASS = "io.arkeeper.member.audit.AuditLog";

    private static final String DIGEST_ALGORITHM = "DigestAuthenticationProvider.digestAlg";

    private static final int FEWEST_SNAPSHOTS = 3; // PurgeTxnLog refuses fewer

    public ZooCfg {
        others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
        List<String> refused = Stream.of(
                        others.keySet().stream().map(OwnedKeys::refusal).flatMap(Optional::stream),
                        unknownDigests(others),
                        NumberKeys.refusals(others, timings.tick()).stream())
                .flatMap(sentences -> sentences)
                .toList();
        if (!refused.isEmpty()) {
            throw new InvalidSettings(refused);
        }
        if (clientCnxns < 0) {
            throw new InvalidSetting("clientCnxns", clientCnxns, "0 (unlimited) or more", "use 60");
        }
        if (snapRetain < FEWEST_SNAPSHOTS) {
            throw new InvalidSetting("snapRetain", snapRetain, "3 or more (ZooKeeper's own minimum)", "use 3");
        }
        if (purgeHours < 0) {
            throw new InvalidSetting("purgeHours", purgeHours, "0 (never) or more", "use 1");
        }
    }

    public static ZooCfg read(MemberProperties given) {
        QuorumTimings standard = QuorumTimings.DEFAULT;
        Optional<QuorumTimings> timings = given.attempt(() -> new QuorumTimings(
                Duration.ofMillis(given.number(
                        "tickTimeMs", Math.toIntExact(standard.tick().toMillis()))),
                given.number("initTicks", standard.initTicks()),
                given.number("syncTicks", standard.syncTicks())));
        return new ZooCfg(
                timings.orElse(standard),
                given.number("clientCnxns", 60),
                given.number("snapRetain", 3),
                given.number("purgeHours", 1),
                given.below("zooCfg."),
                given.attempt(() -> Limits.read(given)).orElse(Limits.DEFAULT),
                given.truth("auditLog", false));
    }

    /**
     * Whether a write is on the disk before it is acknowledged.
     *
     * @param otherwise the value of {@code forceSync} if this file has none
     */
    public boolean syncsLog(String otherwise) {
        String value = others.entrySet().stream()
                .filter(entry -> OwnedKeys.plain(entry.getKey()).equals("forceSync"))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(otherwise);
        return !value.strip().equals("no");
    }

    /** ZooKeeper does not start with a digest algorithm that it cannot use. */
    private static Stream<String> unknownDigests(Map<String, String> keys) {
        return keys.entrySet().stream()
                .filter(entry -> OwnedKeys.plain(entry.getKey()).equals(DIGEST_ALGORITHM))
                .filter(entry -> !isKnownDigest(entry.getValue()))
                .map(entry -> new InvalidSetting(
                                "extraConfig." + entry.getKey(),
                                "'" + entry.getValue() + "'",
                                "a digest that Java knows",
                                "use SHA-256")
                        .getMessage());
    }

    private static boolean isKnownDigest(String algorithm) {
        try {
            MessageDigest.getInstance(algorithm);
            return true;
        } catch (NoSuchAlgorithmException e) {
            return false;
        }
    }

    /** A sentence for each further key that has no effect or removes a guard. */
    public List<String> warnings() {
        return Stream.concat(FixedKeys.ignored(others).stream(), GuardKeys.warnings(others).stream())
                .toList();
    }

    /**
     * The file's text.
     *
     * @param dataDir absolute path for snapshots
     * @param logDir absolute path for transaction logs
     * @param dynamicConfigFile absolute path of the dynamic file to start from
     * @param onAllAddresses whether the quorum and election ports listen on all addresses
     * @param memberKeys the member's own keys for TLS and authentication, in the order they are written in
     */
    public String text(
            String dataDir,
            String logDir,
            String dynamicConfigFile,
            boolean onAllAddresses,
            Map<String, ?> memberKeys) {
        SequencedMap<String, Object> keys = new LinkedHashMap<>();
        keys.put("dataDir", dataDir);
        keys.put("dataLogDir", logDir);
        keys.put("tickTime", timings.tick().toMillis());
        keys.put("initLimit", timings.initTicks());
        keys.put("syncLimit", timings.syncTicks());
        keys.put("maxClientCnxns", clientCnxns);
        keys.put("autopurge.snapRetainCount", snapRetain);
        keys.put("autopurge.purgeInterval", purgeHours);
        keys.put("standaloneEnabled", "false"); // a single server that can grow
        keys.put("reconfigEnabled", "true");
        keys.put("db.autocreate", "false"); // a member with an empty volume gets no vote until it is synced
        keys.put("admin.enableServer", "false"); // the member has its own HTTP server
        keys.putAll(limits.keys());
        keys.put("electionPortBindRetry", "0"); // 0 = for ever: an address may appear late
        keys.put("quorumListenOnAllIPs", onAllAddresses);
        keys.put("fastleader.minNotificationInterval", "150"); // not the 200 ms that an election waits at its end
        keys.put("fastleader.maxNotificationInterval", "2000"); // pods never start together; the default is 60 s
        keys.put("leaderConnectDelayDuringRetryMs", "20");
        keys.put(
                "cnxTimeout", "1000"); // ms for an election's connection, not 5,000: the address may be a deleted pod's
        if (auditLog) {
            keys.put("audit.enable", "true");
            keys.put("audit.impl.class", AUDIT_CLASS);
        }
        FixedKeys.addTo(keys);
        keys.putAll(FixedKeys.without(others));
        keys.putAll(memberKeys);
        keys.put("dynamicConfigFile", dynamicConfigFile);
        return "# Written by Arkeeper at every start; set the chart's values instead of editing it.\n"
                + PropertiesText.of(keys);
    }
}
