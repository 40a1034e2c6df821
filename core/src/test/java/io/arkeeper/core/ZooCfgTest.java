package io.arkeeper.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZooCfgTest {

    private static ZooCfg plain(QuorumTimings timings, int clientCnxns, int snapRetain, int purgeHours) {
        return read(Map.of(
                "tickTimeMs", String.valueOf(timings.tick().toMillis()),
                "initTicks", String.valueOf(timings.initTicks()),
                "syncTicks", String.valueOf(timings.syncTicks()),
                "clientCnxns", String.valueOf(clientCnxns),
                "snapRetain", String.valueOf(snapRetain),
                "purgeHours", String.valueOf(purgeHours)));
    }

    private static ZooCfg read(Map<String, String> given) {
        return ZooCfg.read(new MemberProperties(given));
    }

    @Test
    void writesTheWholeFile() {
        ZooCfg zooCfg = plain(new QuorumTimings(Duration.ofMillis(1500), 12, 6), 60, 3, 1);

        assertThat(zooCfg.text(
                        "/var/lib/zookeeper/data",
                        "/var/lib/zookeeper/log",
                        "/var/lib/zookeeper/conf/zoo.cfg.dynamic",
                        true,
                        Map.of()))
                .isEqualTo("""
                        # Written by Arkeeper at every start; set the chart's values instead of editing it.
                        dataDir=/var/lib/zookeeper/data
                        dataLogDir=/var/lib/zookeeper/log
                        tickTime=1500
                        initLimit=12
                        syncLimit=6
                        maxClientCnxns=60
                        autopurge.snapRetainCount=3
                        autopurge.purgeInterval=1
                        standaloneEnabled=false
                        reconfigEnabled=true
                        db.autocreate=false
                        admin.enableServer=false
                        maxCnxns=2000
                        globalOutstandingLimit=1000
                        connection_throttle_tokens=1000
                        connection_throttle_fill_time=1000
                        connection_throttle_fill_count=1000
                        4lw.commands.whitelist=srvr,mntr,ruok
                        electionPortBindRetry=0
                        quorumListenOnAllIPs=true
                        fastleader.minNotificationInterval=150
                        fastleader.maxNotificationInterval=2000
                        leaderConnectDelayDuringRetryMs=20
                        cnxTimeout=1000
                        extendedTypesEnabled=true
                        leaderServes=yes
                        dynamicConfigFile=/var/lib/zookeeper/conf/zoo.cfg.dynamic
                        """);
    }

    @Test
    void acceptsZeroWhereItMeansUnlimitedOrNever() {
        ZooCfg zooCfg = plain(QuorumTimings.DEFAULT, 0, 3, 0);

        assertThat(zooCfg.text("/data", "/log", "/dynamic", false, Map.of()))
                .contains("\nmaxClientCnxns=0\n", "\nautopurge.purgeInterval=0\n", "\nquorumListenOnAllIPs=false\n");
    }

    @Test
    void refusesANegativeNumberOfConnections() {
        assertThatThrownBy(() -> plain(QuorumTimings.DEFAULT, -1, 3, 1))
                .isInstanceOf(InvalidSetting.class)
                .hasMessage("clientCnxns is -1, expected 0 (unlimited) or more; use 60");
    }

    @Test
    void refusesFewerSnapshotsThanZooKeeperKeeps() {
        assertThatThrownBy(() -> plain(QuorumTimings.DEFAULT, 60, 2, 1))
                .isInstanceOf(InvalidSetting.class)
                .hasMessage("snapRetain is 2, expected 3 or more (ZooKeeper's own minimum); use 3");
    }

    @Test
    void refusesANegativePurgeInterval() {
        assertThatThrownBy(() -> plain(QuorumTimings.DEFAULT, 60, 3, -1))
                .isInstanceOf(InvalidSetting.class)
                .hasMessage("purgeHours is -1, expected 0 (never) or more; use 1");
    }

    @Test
    void furtherKeysAreAddedAndReplaceWhatIsOnlyADefault() {
        ZooCfg zooCfg = read(
                Map.of("zooCfg.snapCount", "50000", "zooCfg.leaderConnectDelayDuringRetryMs", "7", "auditLog", "true"));

        assertThat(zooCfg.text("/data", "/log", "/dynamic", false, Map.of()))
                .contains("\nleaderConnectDelayDuringRetryMs=7\n")
                .contains("\naudit.enable=true\naudit.impl.class=io.arkeeper.member.audit.AuditLog\n")
                .doesNotContain("RetryMs=50")
                .endsWith("\nsnapCount=50000\ndynamicConfigFile=/dynamic\n");
    }

    private static ZooCfg with(String key, String value) {
        return read(Map.of("zooCfg." + key, value));
    }

    @ParameterizedTest
    @CsvSource({
        "extendedTypesEnabled, false, true",
        "extendedTypesEnabled, FALSE, true",
        "extendedTypesEnabled, True, ",
        "zookeeper.extendedTypesEnabled, false, true",
        "leaderServes, no, yes",
        "leaderServes, yes, ",
        "leaderServes, true, "
    })
    void aKeyWithOneValueKeepsIt_andAnotherIsToldToHaveNoEffect(String key, String given, String instead) {
        ZooCfg zooCfg = with(key, given);

        assertThat(zooCfg.text("/data", "/log", "/dynamic", false, Map.of()))
                .contains("\nextendedTypesEnabled=true\n", "\nleaderServes=yes\n")
                .doesNotContain("=" + given.toUpperCase(Locale.ROOT))
                .containsOnlyOnce(key.replace("zookeeper.", ""));
        if (instead == null) {
            assertThat(zooCfg.warnings()).isEmpty();
        } else {
            assertThat(zooCfg.warnings())
                    .singleElement()
                    .asString()
                    .startsWith("extraConfig.%s is '%s', which has no effect: it is always '%s', because "
                            .formatted(key, given, instead));
        }
    }

    @Test
    void refusesADigestThatJavaDoesNotKnow() {
        String key = "DigestAuthenticationProvider.digestAlg";
        assertThat(with(key, "SHA-256").text("/data", "/log", "/dynamic", false, Map.of()))
                .contains("\n" + key + "=SHA-256\n");

        assertThatThrownBy(() -> with(key, "SHA-265"))
                .isInstanceOf(InvalidSettings.class)
                .hasMessage(
                        "extraConfig.%s is 'SHA-265', expected a digest that Java knows; use SHA-256".formatted(key));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            snapSizeLimitInKb           | 0          | a size other than 0; use -1 for no limit
            maxBatchSize                | 2147483647 | a number that fits into the heap; use 0 for no limit
            cnxTimeout                  | 5s         | milliseconds, 0 or more; use 1000
            quorum.cnxn.threads.size    | ``         | a whole number up to 2147483647; use 20
            minSessionTimeout           | 40001      | at most maxSessionTimeout (40000); lower it, or raise maxSessionTimeout
            maxSessionTimeout           | 3999       | at least minSessionTimeout (4000); raise it, or lower minSessionTimeout
            connectToLearnerMasterLimit | 2147483647 | at most 1073741 ticks; use 0 for initTicks
            """)
    void refusesANumberWithWhichZooKeeperCannotRun(String key, String given, String expected) {
        assertThatThrownBy(() -> with(key, given))
                .isInstanceOf(InvalidSettings.class)
                .hasMessage("extraConfig.%s is '%s', expected %s".formatted(key, given, expected));
    }

    @Test
    void refusesAllFurtherKeysThatAreTheMembersOwn() {
        Map<String, String> owned = Map.of("zooCfg.dataDir", "/tmp", "zooCfg.server.1", "a:1:2", "zooCfg.ok", "1");

        assertThatThrownBy(() -> read(owned))
                .isInstanceOf(InvalidSettings.class)
                .hasMessage("extraConfig.dataDir cannot be set; remove it, the volume is mounted where the member"
                        + " expects it\nextraConfig.server.1 cannot be set; remove it, members connect to each other"
                        + " by their DNS names");
    }

    @ParameterizedTest
    @CsvSource({
        "serverCnxnFactory, org.apache.zookeeper.server.NettyServerCnxnFactory, true",
        "zookeeper.forceSync, no, true",
        "forceSync, yes, false",
        "digest.enabled, False, true",
        "digest.enabled, true, false",
        "nio.numWorkerThreads, 0, true",
        "nio.numWorkerThreads, 10, false",
        "multiRead.maxResponseBytes, -1, true",
        "observerMasterPort, 2191, true",
        "observerMasterPort, 0, false"
    })
    void aKeyThatRemovesAGuardTakesEffect_withAWarning(String key, String given, boolean warns) {
        ZooCfg zooCfg = with(key, given);

        assertThat(zooCfg.text("/data", "/log", "/dynamic", false, Map.of())).contains(key + "=" + given);
        assertThat(zooCfg.warnings())
                .hasSize(warns ? 1 : 0)
                .allMatch(text ->
                        text.startsWith("extraConfig.%s is '%s', which removes a guard: ".formatted(key, given)));
    }
}
