package io.arkeeper.cli.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.testing.StandInServer.Request;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ApplicationsReport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** What {@link StandInMembers} say of their data, and how repairs, backups and drills change that. Nothing takes time. */
public final class StandInData {

    private static final String RESTORED = "fedcba9876543210";
    private static final String LOGINS = "/api/v1/namespaces/prod/secrets/myzk-zookeeper-applications";

    private final StandInCluster cluster;
    private final List<String> orders = new CopyOnWriteArrayList<>();

    /** What the volumes hold while there is no quorum. */
    private final Map<String, String> stranded = new ConcurrentHashMap<>();

    StandInData(StandInCluster cluster) {
        this.cluster = cluster;
    }

    void continueFrom(StandInData other) {
        stranded.putAll(other.stranded);
    }

    /** Leaves only the first two of five members their data, of which the second has more. */
    public void loseQuorum() {
        for (int ordinal = 0; ordinal < 5; ordinal++) {
            stranded.put("myzk-zookeeper-" + ordinal, ordinal < 2 ? "DATA" : "AWAITING_SYNC");
        }
    }

    /** Each order that changed data, as pod and path. */
    public List<String> orders() {
        return orders.stream().sorted().toList();
    }

    /** Fields of a member's report. */
    Map<String, Object> report(String pod, int voters) {
        long leadersLost = cluster.removed().stream()
                .filter(("myzk-zookeeper-" + (voters - 1))::equals)
                .count();
        boolean hasSnapshot = orders.contains(pod + " /backup");
        return StandInCluster.parse("""
                {"servers": %d, "epoch": %d, "ready": %s, "disk": {"content": "%s"}, "ensemble": "%s",
                 "startedAt": "2026-11-23T10:00:0%dZ", "backup": {"target": "s3://b", "archivedZxid": "0x100000003",
                 "archivedAt": "2026-11-23T11:59:59Z", "snapshotAt": "2026-11-23T%s:00:01Z"}}
                """.formatted(
                                voters,
                                1 + leadersLost,
                                stranded.isEmpty(),
                                stranded.getOrDefault(pod, "DATA"),
                                orders.contains(pod + " /restore") ? RESTORED : "0123456789abcdef",
                                orders.contains(pod + " /resync") ? 2 : 1,
                                hasSnapshot ? "12" : "11"))
                .asMap();
    }

    /** Empty for a path that is not about data. */
    Optional<String> answer(String pod, Request request, Tree report) {
        String path = request.path();
        if (path.matches("/resync|/recover")
                || (path.equals("/restore") && !request.body().isEmpty())
                || (path.equals("/backup") && request.body().equals("snapshot"))) {
            orders.add(pod + " " + path);
            stranded.replace(pod, "AWAITING_SYNC");
        }
        if (path.equals("/recover")) {
            stranded.clear();
        }
        return Optional.ofNullable(
                switch (path) {
                    case "/copies" -> "{\"copies\": []}";
                    case "/room" -> "{}";
                    case "/backup" -> "2026-11-23T12:00:00Z";
                    case "/backup/program" -> "{\"heapBytes\": 100000000}";
                    case "/disk" -> """
                            {"starts": true, "acceptedEpoch": 1, "currentEpoch": 1, "restorable": "0x10000000%1$d",
                             "seen": "0x10000000%1$d", "findings": [], "configVersion": "0x100000000", "config": %2$s}
                            """.formatted(report.number("id", 0), JsonText.of(report.texts("config")));
                    case ApplicationsReport.PATH -> applications();
                    default -> null;
                });
    }

    private String applications() {
        List<Map<String, Object>> logins = cluster.get(LOGINS).stream()
                .flatMap(secret -> secret.tree("data").keys().stream())
                .map(login -> Map.<String, Object>of("name", login, "connections", 0))
                .toList();
        return logins.isEmpty() ? "{\"applications\": [], \"logins\": []}" : """
                {"applications": [{"name": "solr", "path": "/solr", "readers": [], "reportOnly": false, "znodes": 0,
                  "bytes": 10, "connections": 0}], "logins": %s}
                """.formatted(JsonText.of(logins));
    }

    /** Plays the program that reads backups, or else the client of a drill. */
    static void run(List<String> command, PodChannels channels) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(channels, UTF_8));
        for (String line = lines.readLine(); line != null && !line.equals("quit"); line = lines.readLine()) {
            String answer = command.getLast().endsWith("BackupProgram")
                    ? "RESULT {\"ensemble\": \"%s\", \"epoch\": 2, \"moment\": \"noon\"}%n".formatted(RESTORED)
                    : "{\"op\": \"%s\", \"ok\": true, \"data\": \"bar\", \"acknowledged\": 1}%n"
                            .formatted(line.split(" ", -1)[0]);
            channels.send(1, answer.getBytes(UTF_8));
        }
    }
}
