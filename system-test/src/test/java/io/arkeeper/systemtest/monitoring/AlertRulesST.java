package io.arkeeper.systemtest.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The chart's rules in {@code promtool}, with their default times. Each case changes series of a healthy ensemble, and names
 * all alerts that fire then. A healthy second ensemble is in the namespace, and one of the same name in another namespace.
 */
final class AlertRulesST {

    private static final String POD_MONITOR = "job=\"test/zk-zookeeper\", container=\"zookeeper\", endpoint=\"http\"";
    private static final String SERVICE_MONITOR =
            "job=\"zk-zookeeper-headless\", service=\"zk-zookeeper-headless\", container=\"zookeeper\", endpoint=\"http\"";

    /** A sample each minute, in promtool's notation. */
    private static final String MEMBER = """
            arkeeper_ready 1x90
            arkeeper_epoch 1x90
            arkeeper_lag_transactions 0x90
            arkeeper_data_differ 0x90
            arkeeper_trees_differ 0x90
            arkeeper_files_damaged 0x90
            arkeeper_disk_suspect 0x90
            arkeeper_repairs_total{kind="damaged-at-start"} 2x90
            arkeeper_disk_free_bytes{volume="/data"} 11x90
            arkeeper_disk_total_bytes{volume="/data"} 100x90
            jvm_memory_bytes_max{area="heap"} 100x90
            jvm_memory_bytes_used{area="heap"} 50x90
            fsynctime_count 0+10x90
            outstanding_requests 200x90
            watch_count 10x90
            arkeeper_tree_bytes 79x90
            arkeeper_tree_limit_bytes 100x90
            arkeeper_stored_bytes 79x90
            arkeeper_stored_limit_bytes 100x90
            arkeeper_large_znodes 0x90
            arkeeper_application_znodes{application="solr"} 79x90
            arkeeper_application_znodes_limit{application="solr"} 100x90
            arkeeper_application_bytes{application="solr"} 79x90
            arkeeper_application_bytes_limit{application="solr"} 100x90
            arkeeper_application_znodes{application="kafka"} 1000x90
            arkeeper_unenforced_quotas 0x90
            arkeeper_overloads_total{kind="flood"} 0+10x90
            """;

    /** Lines are {@code POD METRIC SAMPLES}, or {@code POD down FROM TO} in minutes. Pod 0 leads. */
    private static final String THREE = """
            healthy, at 70m:

            not long enough, at 3m:
            1 down 1 90

            a follower is down, at 7m: CannotLoseAMember 1, MemberIsDown 1
            1 down 1 90
            0 synced_followers 2 1x90

            a follower does not respond, at 7m: CannotLoseAMember 1, MemberIsDown 1
            1 arkeeper_ready 1 0x90
            0 synced_followers 2 1x90

            only the scrape of a follower fails, at 7m: MemberIsDown 1
            1 down 1 90

            only the scrape of the leader fails, at 7m: MemberIsDown 0
            0 down 1 90

            a slow roll without a scrape between two members, at 8m:
            1 down 1 5
            2 down 5 9
            0 synced_followers 2 1x7 2x80

            no quorum, at 3m: HasNoLeader
            * quorum_size 3 stale
            * arkeeper_ready 1 0x90

            no pods, at 7m: HasNoLeader, MemberIsDown 0, MemberIsDown 1, MemberIsDown 2
            * down 0 90

            at 3m: HasTwoLeaders
            2 arkeeper_role{role="leader"} 1x90

            a replaced leader steps down, at 2m:
            0 arkeeper_role{role="leader"} 1 1 stale
            2 arkeeper_role{role="leader"} _ 1x90

            a second leader does not serve, at 3m:
            2 arkeeper_role{role="leader"} 1x90
            2 arkeeper_ready 0x90

            at 7m: VolumeAlmostFull 1
            1 arkeeper_disk_free_bytes{volume="/data"} 9x90

            at 70m: DataDiffer 1
            1 arkeeper_data_differ 1x90

            a mismatch that ends again, at 2m:
            1 arkeeper_data_differ 0 0 1 0x90
            1 digest_mismatches_count 0 0 1x90

            a mismatch that has ended, at 4m:
            1 arkeeper_data_differ 0 0 1 0x90
            1 digest_mismatches_count 0 0 1x90

            at 7m: MemberRestarts 1
            1 process_start_time_seconds 1 2 3 4 5x90
            2 process_start_time_seconds 1 2 3 4x90

            at 7m: MemberLags 2
            2 arkeeper_lag_transactions 1001x90

            at 7m: ElectsRepeatedly
            * arkeeper_epoch 1 2 3 4 5 6x90

            an upgrade with an election for each member, at 7m:
            * arkeeper_epoch 1 2 3 4x90

            garbage does not count, at 7m: HeapAlmostFull 1
            1 jvm_memory_bytes_used{area="heap"} 81x90
            2 jvm_memory_bytes_used{area="heap"} 20 99x90

            also after the restart, at 7m: UnrecoverableError 1
            1 unrecoverable_error_count 0 1 0x90

            at 1m: FailedToApplyATransaction 1
            1 arkeeper_apply_failed 1x90

            while a member heals, at 3m:
            1 arkeeper_trees_differ 1x90
            1 arkeeper_files_damaged 1x90

            at 17m: TreesDiffer, FileIsDamaged 1
            2 arkeeper_trees_differ 1x90
            1 arkeeper_files_damaged 1x90

            at 5m: MemberRepairedItself 1, DiskIsSuspect 1
            1 arkeeper_repairs_total{kind="damaged-at-start"} 2 2 _ 3x90
            1 arkeeper_disk_suspect 0 0 _ 1x90

            an hour after a repair, at 70m:
            1 arkeeper_repairs_total{kind="damaged-at-start"} 2 2 _ 3x90

            at 3m: IsOverloaded 2
            1 outstanding_requests 400x90
            2 outstanding_requests 401x90

            at 3m: RejectsClients 2, UnknownHostOnMemberPorts 1
            2 connection_rejected 0 1x90
            1 arkeeper_refused_connections_total{key="election_silent"} 0 1x90

            at 12m: DiskIsSlow 1, LoginProblem 2
            1 fsynctime_sum 0+510x90
            2 fsynctime_sum 0+490x90
            2 arkeeper_auth_warnings 1x90

            at 7m: ZnodesFillHeap, ZnodeIsLarge
            * arkeeper_tree_bytes 80x90
            * arkeeper_large_znodes 1x90

            at 7m: ZnodesFillVolume, QuotaIsNotEnforced
            1 arkeeper_stored_limit_bytes 98x90
            * arkeeper_unenforced_quotas 1x90

            the znodes, at 7m: ApplicationFillsQuota
            * arkeeper_application_znodes{application="solr"} 80x90

            the bytes, at 7m: ApplicationFillsQuota
            * arkeeper_application_bytes{application="solr"} 80x90

            at 3m: RefusesGrowth, ClientReachesLimit 1
            0 arkeeper_overloads_total{kind="tree"} 0 1x90
            1 arkeeper_overloads_total{kind="request_size"} 0 1x90

            the refusals have ended, at 7m:
            0 arkeeper_overloads_total{kind="volume"} 0 1x90
            1 arkeeper_overloads_total{kind="watches"} 0 1x90

            at 76m: ZnodesGrow, DataGrow, WatchesGrow
            * znode_count 0+2000x90
            * approximate_data_size 0+2000000x90
            * watch_count 0+600x90

            watches move to another member, at 76m:
            1 watch_count 200000x30 0x60
            2 watch_count 0x30 200000x60

            at 7m: BackupIsBehind, BackupFails, BackupIncident
            0 arkeeper_backup_lag_seconds 61x90
            0 arkeeper_backup_failing 1x90
            0 arkeeper_backup_incidents 1x90

            at 70m: BackupSnapshotIsOld, BackupIsNotVerified
            0 arkeeper_backup_snapshot_timestamp_seconds -180000x90
            0 arkeeper_backup_verification_timestamp_seconds -180000x90

            at 1m: CertificateExpires 1, CertificateRejected 2
            1 arkeeper_tls_certificate_expiry_timestamp_seconds 1200000x90
            2 arkeeper_tls_certificate_expiry_timestamp_seconds 1300000x90
            2 arkeeper_tls_material_refused 1x90

            a day, 30 days and five years in time, at 1m:
            0 arkeeper_tls_certificate_expiry_timestamp_seconds 28800x90
            0 arkeeper_tls_certificate_lifetime_seconds 86400x90
            1 arkeeper_tls_certificate_expiry_timestamp_seconds 864000x90
            1 arkeeper_tls_certificate_lifetime_seconds 2592000x90
            2 arkeeper_tls_certificate_expiry_timestamp_seconds 5356800x90
            2 arkeeper_tls_certificate_lifetime_seconds 157680000x90

            the same too late, at 1m: CertificateExpires 0, CertificateExpires 1, CertificateExpires 2
            0 arkeeper_tls_certificate_expiry_timestamp_seconds 17280x90
            0 arkeeper_tls_certificate_lifetime_seconds 86400x90
            1 arkeeper_tls_certificate_expiry_timestamp_seconds 604800x90
            1 arkeeper_tls_certificate_lifetime_seconds 2592000x90
            2 arkeeper_tls_certificate_expiry_timestamp_seconds 5184000x90
            2 arkeeper_tls_certificate_lifetime_seconds 157680000x90

            a year, and a CA of twenty, at 1m: CertificateExpires 0
            0 arkeeper_tls_certificate_expiry_timestamp_seconds 1123200x90
            0 arkeeper_tls_certificate_lifetime_seconds 31536000x90
            1 arkeeper_tls_certificate_expiry_timestamp_seconds 1296000x90
            1 arkeeper_tls_certificate_lifetime_seconds 31536000x90
            2 arkeeper_tls_certificate_expiry_timestamp_seconds 7862400x90
            2 arkeeper_tls_certificate_lifetime_seconds 630720000x90

            at 1m: CertificateExpired 0, CertificateExpires 0
            0 arkeeper_tls_certificate_expiry_timestamp_seconds 0x90
            0 arkeeper_tls_certificate_lifetime_seconds 31536000x90

            a client has time, at 1m:
            * arkeeper_tls_client_certificate_expiry_timestamp_seconds{client="solr"} 1296000x90
            * arkeeper_tls_client_certificate_lifetime_seconds{client="solr"} 31536000x90

            a year, at 1m: ClientCertificateExpires
            * arkeeper_tls_client_certificate_expiry_timestamp_seconds{client="solr"} 1123200x90
            * arkeeper_tls_client_certificate_lifetime_seconds{client="solr"} 31536000x90

            five years, at 1m: ClientCertificateExpires
            * arkeeper_tls_client_certificate_expiry_timestamp_seconds{client="solr"} 5184000x90
            * arkeeper_tls_client_certificate_lifetime_seconds{client="solr"} 157680000x90

            at 4m: ClientCertificateExpired
            * arkeeper_tls_client_certificate_refused{client="10.0.0.1"} 1 1 stale

            the client is repaired, at 7m:
            * arkeeper_tls_client_certificate_refused{client="10.0.0.1"} 1 1 stale

            at 7m: SequenceCounterRunsOut
            * arkeeper_sequence_counter_used_ratio{parent="/locks"} 0.75x90
            """;

    private static final Pattern HEAD = Pattern.compile(".*at (\\d+m):(.*)");

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(strings = {POD_MONITOR, SERVICE_MONITOR})
    void threeMembers(String monitor) throws Exception {
        String rules = test(3, List.of(), monitor, THREE);

        assertThat(Pattern.compile("alert: ZooKeeper(\\w+)")
                        .matcher(rules)
                        .results()
                        .map(alert -> alert.group(1)))
                .as("each alert fires in a case")
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(THREE).contains(" " + alert));
    }

    @Test
    @Tag("long")
    void fiveMembersAndAnObserver() throws Exception {
        test(5, List.of("observer-0"), POD_MONITOR, """
                at 7m: MemberIsDown 4
                4 down 1 90
                0 synced_followers 4 3x90

                at 7m: MemberIsDown 3, MemberIsDown 4, MemberIsDown observer-0, CannotLoseAMember 3, CannotLoseAMember 4
                3 down 1 90
                4 down 1 90
                observer-0 down 1 90
                0 synced_followers 4 2x90
                """);
    }

    @Test
    @Tag("long")
    void oneMember_cannotLoseOneButDoesNotSaySo() throws Exception {
        test(1, List.of(), POD_MONITOR, """
                healthy, at 7m:

                at 7m: HasNoLeader, MemberIsDown 0
                0 arkeeper_ready 0x90
                """);
    }

    @Test
    void thePlainFile_isValid() throws Exception {
        promtool(
                "check",
                "rules",
                "--lint-fatal",
                Checkout.chart()
                        .resolve("files/prometheus-rules.yaml")
                        .toAbsolutePath()
                        .toString());
    }

    /** Returns the rules. */
    private String test(int servers, List<String> observers, String monitor, String cases) throws Exception {
        String rules = Prometheus.rules(TestRelease.of(servers)
                .with("{prometheusRule: {enabled: true}, observers: %d}".formatted(observers.size()))
                .manifest());
        List<String> pods = Stream.concat(IntStream.range(0, servers).mapToObj(Integer::toString), observers.stream())
                .toList();
        List<Map<String, Object>> tests = Stream.of(cases.split("\n\n"))
                .map(text -> testOf(text.lines().toList(), healthy(pods, servers), monitor))
                .toList();
        Files.writeString(root.resolve("rules.yaml"), rules);
        Files.writeString(
                root.resolve("tests.yaml"),
                JSON.std.asString(Map.of("rule_files", List.of("rules.yaml"), "tests", tests)));

        promtool("test", "rules", "tests.yaml");
        return rules;
    }

    /** The samples by pod and metric. */
    private static Map<String, Map<String, String>> healthy(List<String> pods, int servers) {
        Map<String, Map<String, String>> ensemble = new TreeMap<>();
        for (String pod : pods) {
            Map<String, String> samples = new TreeMap<>(Map.of("quorum_size", servers + "x90"));
            MEMBER.lines().map(line -> line.split(" ")).forEach(words -> samples.put(words[0], words[1]));
            ensemble.put(pod, samples);
        }
        ensemble.get("0").put("arkeeper_role{role=\"leader\"}", "1x90");
        ensemble.get("0").put("synced_followers", (servers - 1) + "x90");
        return ensemble;
    }

    private static Map<String, Object> testOf(
            List<String> lines, Map<String, Map<String, String>> ensemble, String monitor) {
        List<Map<String, String>> series = new ArrayList<>();
        series.addAll(series("test", "zk-zookeeper-2-", Map.of("0", ensemble.get("0")), monitor));
        series.addAll(series("other", "zk-zookeeper-", ensemble, monitor));
        lines.stream()
                .skip(1)
                .map(line -> line.split(" ", 3))
                .forEach(words -> ensemble.forEach((pod, samples) -> {
                    if (words[0].equals("*") || words[0].equals(pod)) {
                        change(samples, words[1], words[2]);
                    }
                }));
        series.addAll(series("test", "zk-zookeeper-", ensemble, monitor));
        MatchResult head = HEAD.matcher(lines.getFirst()).results().findFirst().orElseThrow();
        List<Map<String, Object>> expected = Stream.of(head.group(2).split(","))
                .filter(alert -> !alert.isBlank())
                .map(alert -> alert.strip().split(" "))
                .map(words -> Map.<String, Object>of(
                        "value",
                        1,
                        "labels",
                        "{alertname=\"ZooKeeper%s\"%s}"
                                .formatted(
                                        words[0], words.length > 1 ? ", pod=\"zk-zookeeper-" + words[1] + "\"" : "")))
                .toList();
        return Map.of(
                "name",
                lines.getFirst(),
                "interval",
                "1m",
                "input_series",
                series,
                "promql_expr_test",
                List.of(Map.of(
                        "expr",
                        "count by (alertname, pod) (ALERTS{alertstate=\"firing\"})",
                        "eval_time",
                        head.group(1),
                        "exp_samples",
                        expected)));
    }

    private static void change(Map<String, String> samples, String metric, String values) {
        if (!metric.equals("down")) {
            samples.put(metric, values);
            return;
        }
        int from = Integer.parseInt(values.split(" ")[0]);
        int to = Integer.parseInt(values.split(" ")[1]);
        samples.replaceAll((_, healthy) ->
                (healthy.split("[+x]")[0] + " ").repeat(from) + "stale " + "_ ".repeat(to - from - 1) + healthy);
    }

    private static List<Map<String, String>> series(
            String namespace, String prefix, Map<String, Map<String, String>> ensemble, String monitor) {
        List<Map<String, String>> series = new ArrayList<>();
        ensemble.forEach((pod, samples) -> samples.forEach((metric, values) -> series.add(Map.of(
                "series",
                "%1$snamespace=\"%2$s\", pod=\"%3$s\", instance=\"%3$s:8080\", %4$s}"
                        .formatted(
                                metric.contains("{") ? metric.replace("}", ", ") : metric + "{",
                                namespace,
                                prefix + pod,
                                monitor),
                "values",
                values))));
        return series;
    }

    private void promtool(String... arguments) throws Exception {
        Tool.require("promtool")
                .arguments(arguments)
                .in(root)
                .within(Duration.ofMinutes(10))
                .ok();
    }
}
