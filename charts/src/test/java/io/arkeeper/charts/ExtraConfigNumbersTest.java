package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.InvalidSettings;
import io.arkeeper.core.MemberProperties;
import io.arkeeper.core.ZooCfg;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart and a member refuse the same numbers, in the same words. Each case is one {@code extraConfig}. */
class ExtraConfigNumbersTest {

    /** Switches and limits that are no problem themselves begin with a plus. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                """
                snapSizeLimitInKb=0 intBufferStartingSizeBytes=31 commitProcessor.maxCommitBatchSize=0
                nio.numSelectorThreads=0 nio.sessionlessCnxnTimeout=0 request_throttler.shutdownTimeout=-1
                maxResponseCacheSize=-4 maxGetChildrenResponseCacheSize=-400 messageTracker.BufferSize=0
                leader.maxConcurrentSnapSyncs=0 leader.maxConcurrentDiffSyncs=-1 pathStats.slotCapacity=0
                cnxTimeout=-1 electionAlg=0 maxSessionTimeout=0 observerMasterPort=65536
                +pathStats.enabled=TRUE pathStats.slotDuration=0 pathStats.delay=0
                +request_throttle_max_requests=5000 request_throttle_stall_time=-1
                """,
                """
                maxBatchSize=2147483647 intBufferStartingSizeBytes=2147483647 messageTracker.BufferSize=2147483647
                nio.numSelectorThreads=2147483647 commitProcessor.numWorkerThreads=2147483647
                maxSessionTimeout=2147483648 clientPortListenBacklog=-2147483649
                jvm.pause.sleep.time.ms=99999999999999999999
                """,
                """
                cnxTimeout=5s minSessionTimeout=0x10 quorum.cnxn.threads.size=20x jvm.pause.warn-threshold.ms=1.5
                jvm.pause.info-threshold.ms=true multiAddress.reachabilityCheckTimeoutMs=1_000 pathStats.sampleRate=10%
                connection_throttle_drop_increase=0,02 connection_throttle_drop_decrease=off
                connection_throttle_decrease_ratio=. connectToLearnerMasterLimit=never
                """,
                "minSessionTimeout=40001 connectToLearnerMasterLimit=2147483647",
                "maxSessionTimeout=3999",
                "+minSessionTimeout=9000 maxSessionTimeout=8999",
                "minSessionTimeout=50000 +maxSessionTimeout=-1"
            })
    void numbersWithWhichZooKeeperCannotRun_areRefused(String settings) {
        List<String> problems = Refusal.problems(HELM, release(settings));

        assertThat(problems)
                .map(problem -> problem.replaceFirst("^extraConfig[.](\\S+) is '(.*?)', expected .+; .+", "$1=$2"))
                .containsExactlyInAnyOrderElementsOf(words(settings).stream()
                        .filter(word -> !word.startsWith("+"))
                        .toList());
        assertThat(problemsOfAMember(settings)).containsExactlyInAnyOrderElementsOf(problems);
    }

    /** The second case has values that ZooKeeper ignores, or replaces by its default. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                """
                snapSizeLimitInKb=-1 intBufferStartingSizeBytes=32 commitProcessor.maxCommitBatchSize=1 maxBatchSize=0
                commitProcessor.numWorkerThreads=0 request_throttler.shutdownTimeout=0 maxResponseCacheSize=-1
                cnxTimeout=0 electionAlg=3 observerMasterPort=0 minSessionTimeout=-1 maxSessionTimeout=4000
                pathStats.sampleRate=.5 connection_throttle_drop_increase=2e-2 connection_throttle_decrease_ratio=0
                connectToLearnerMasterLimit=1073741 clientPortListenBacklog=-1 leader.maxConcurrentSnapSyncs=2147483647
                """,
                """
                zookeeper.snapSizeLimitInKb=0 snapSizeLimitInKb=off snapCount=0 preAllocSize=0 maxBatchSize=2147483648
                nio.numSelectorThreads=-2147483649 pathStats.slotDuration=0 pathStats.enabled=false
                request_throttle_stall_time=-1 request_throttle_max_requests=0 connectToLearnerMasterLimit=-1
                """,
                "minSessionTimeout=0 maxSessionTimeout=1 nio.sessionlessCnxnTimeout=-1",
                "minSessionTimeout=060000 maxSessionTimeout=+2147483647 connectToLearnerMasterLimit=3000000"
            })
    void numbersWithWhichItRuns_areAccepted(String settings) throws Exception {
        assertThat(HELM.template(release(settings)))
                .contains(words(settings).stream().map(word -> "zooCfg." + word).toList());
        assertThat(problemsOfAMember(settings)).isEmpty();
    }

    private static List<String> words(String settings) {
        return List.of(settings.strip().split("\\s+", -1));
    }

    private static Map<String, String> keys(String prefix, String settings) {
        Map<String, String> keys = new TreeMap<>();
        for (String word : words(settings)) {
            String[] parts = word.replaceFirst("^[+]", "").split("=", 2);
            keys.put(prefix + parts[0], parts[1]);
        }
        return keys;
    }

    private static Release release(String settings) {
        return Release.MYZK.with(keys("", settings).entrySet().stream()
                .map(key -> "%s: '%s'".formatted(key.getKey(), key.getValue()))
                .collect(Collectors.joining(", ", "extraConfig: {", "}")));
    }

    private static List<String> problemsOfAMember(String settings) {
        try {
            ZooCfg.read(new MemberProperties(keys("zooCfg.", settings)));
            return List.of();
        } catch (InvalidSettings e) {
            return e.problems();
        }
    }
}
