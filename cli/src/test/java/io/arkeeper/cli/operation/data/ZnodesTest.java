package io.arkeeper.cli.operation.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.HttpGet.Answer;
import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.testing.NoEnsemble;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.data.Subtree;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.testing.GoldenJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import tools.jackson.jr.ob.JSON;

/** Members that fail, or answer what they should not. {@code ZnodesST} has real ones. */
final class ZnodesTest {

    private static final String FOLLOWER = "zk-0";
    private static final String ENDLESS = "{'zxid':'0x7','visited':5,'bytes':0,'next':'/n'}";

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<Map.Entry<String, String>> sent = new CopyOnWriteArrayList<>();

    private String version = "0.6.0";

    private static Answer json(String text) {
        return new Answer(200, text.replace('\'', '"'));
    }

    private Map<String, MemberReport> reports() {
        Map<String, MemberReport> reports = new TreeMap<>();
        for (int id = 1; id <= 2; id++) {
            reports.put(
                    "zk-" + (id - 1),
                    MemberReports.read("""
                    {"name":"zk-%d","id":%d,"version":"%s","ready":true,"role":"%s","leader":2,"epoch":1}
                    """.formatted(id - 1, id, version, id == 2 ? "leader" : "follower"))
                            .orElseThrow());
        }
        return reports;
    }

    /** @param members answer by pod and request; zk-1 leads */
    private Znodes znodes(Duration longestSearch, BiFunction<String, String, Answer> members) {
        NoEnsemble ensemble = new NoEnsemble() {
            @Override
            public EnsembleState state() {
                Map<String, MemberReport> reports = reports();
                return new EnsembleState(List.of(), reports, EnsembleHealth.of(reports.values(), 2), 2, 2181);
            }

            @Override
            public Answer postControl(String pod, int controlPort, String path, String body) {
                asked.add(pod + path);
                sent.add(Map.entry(path, body));
                return path.equals("/data/state")
                        ? json("{'zxid':'0x5','requestBytes':100,'ensemble':'one'}")
                        : members.apply(pod, body);
            }
        };
        return new Znodes(ensemble, Duration.ZERO, longestSearch);
    }

    private Znodes znodes(BiFunction<String, String, Answer> members) {
        return znodes(Duration.ofMinutes(1), members);
    }

    @Test
    void aWalkGoesOnAtAnotherMember_withThePositionAndZxidOfItsLastPage() {
        Sizes sizes = znodes((pod, request) -> {
                    if (!request.contains("after")) {
                        return json(
                                "{'zxid':'0x7','visited':3,'bytes':1,'next':'/a/x','children':[{'path':'/a','znodes':2,'bytes':1}]}");
                    }
                    assertThat(request).contains("\"after\":\"/a/x\"", "\"zxid\":\"0x7\"");
                    return pod.equals(FOLLOWER)
                            ? new Answer(0, "does not answer yet")
                            : json(
                                    "{'zxid':'0x7','visited':4,'bytes':2,'children':[{'path':'/a','znodes':4,'bytes':2}]}");
                })
                .sizes("/", _ -> {});

        assertThat(sizes).isEqualTo(new Sizes("/", 7, 3, List.of(new Subtree("/a", 6, 3)), List.of()));
        assertThat(asked).containsExactly("zk-1/data/state", "zk-0/data/sizes", "zk-0/data/sizes", "zk-1/data/sizes");
    }

    @Test
    void aWalkThatCannotGoOn_hasNoResult() {
        assertThatThrownBy(() -> znodes((_, request) ->
                                request.contains("after") ? new Answer(503, "does not serve clients") : json(ENDLESS))
                        .sizes("/", _ -> {}))
                .hasMessageContaining("zk-0: does not serve clients; zk-1: does not serve clients");
        assertThatThrownBy(() -> znodes((_, _) -> json("{'zxid':'0x9','visited':1,'bytes':0,'ensemble':'two'}"))
                        .sizes("/", _ -> {}))
                .hasMessageContaining("data was replaced during the walk");
        assertThatThrownBy(() ->
                        znodes((_, _) -> json("{'zxid':'0x9','visited':1,'by")).sizes("/", _ -> {}))
                .hasMessage("the answer of zk-0 is cut off, or is not JSON");
    }

    @Test
    void aSearchThatNeverEnds_endsIncomplete() {
        assertThat(znodes(Duration.ofMillis(20), (_, _) -> json(ENDLESS))
                        .search("/", "x", true, _ -> {})
                        .complete())
                .isFalse();
    }

    @Test
    void anInterruptEndsAWalk() {
        assertThatThrownBy(() -> znodes((_, _) -> json(ENDLESS))
                        .sizes("/", _ -> Thread.currentThread().interrupt()))
                .isInstanceOf(CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aChangeWithoutAnswerIsNotRepeated() {
        assertThatThrownBy(() -> znodes((_, _) -> new Answer(0, "no answer in time"))
                        .write("/a", new byte[1], 0, Optional.empty()))
                .hasMessage(
                        "zk-1 did not confirm the change (no answer in time); read /a to see whether it was changed");
        assertThat(asked).containsOnlyOnce("zk-1/data/write");
    }

    @Test
    void aChangeThatFoundNoConnectionIsRepeated_andNotCalledUnconfirmed() {
        assertThatThrownBy(() -> znodes((_, _) -> new Answer(0, "does not answer yet").unsent())
                        .write("/a", new byte[1], 0, Optional.empty()))
                .hasMessageStartingWith("no member of");
        assertThat(asked).filteredOn("zk-1/data/write"::equals).hasSize(2);
    }

    @Test
    void piecesOfDifferentVersionsAreNotJoined() {
        String piece = """
                {'data':'AA==','bytes':2,'mzxid':'MZXID','czxid':'0x1','version':1,'children':0,
                 'created':'2026-01-01T10:00:00Z','modified':'2026-01-01T10:00:00Z'}""";

        assertThatThrownBy(() -> znodes((_, _) -> json(piece.replace("MZXID", "0x" + asked.size())))
                        .znode("/a"))
                .hasMessageStartingWith("/a changes faster than it can be read");
    }

    @Test
    void aChangeIsRefusedUntilOldMembersAreUpgraded() {
        version = "0.5.0";
        Znodes znodes = znodes((_, _) -> json("{'version':0}"));

        assertThatThrownBy(() -> znodes.create("/a", new byte[1]))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("older than 0.6.0: zk-0 (0.5.0), zk-1 (0.5.0)");
        assertThat(asked).isEmpty();

        version = "0.6.0";
        assertThat(znodes.create("/a", new byte[1])).isEqualTo(new WriteResult.Written("/a", 0));
    }

    @Test
    void subtreesComeFromTheMemberThatRemembersThePeriod() {
        Instant from = Instant.parse("2026-01-01T10:00:00Z");
        for (String restarted : List.of("{}", "{'from':'2026-01-01T10:55:00Z','to':'2026-01-01T11:00:00Z'}")) {
            Znodes znodes = znodes((pod, _) -> json(
                    pod.equals(FOLLOWER) ? restarted : "{'from':'%s','to':'2026-01-01T10:59:00Z'}".formatted(from)));

            assertThat(znodes.subtrees(from, from.plusSeconds(3600)).from()).contains(from);
        }
    }

    @Test
    void theRequestsKeepTheirRoutesAndJson() throws IOException {
        String everyAnswer = """
                {'zxid':'0x7','visited':1,'total':0,'data':'AQI=','bytes':2,'version':1,'czxid':'0x1','mzxid':'0x2',
                 'created':'2026-01-01T10:00:00Z','modified':'2026-01-01T10:00:00Z','znodes':1,'ephemerals':0,'fingerprint':'ff'%s}""";
        Znodes walks =
                znodes((_, request) -> json(everyAnswer.formatted(request.contains("after") ? "" : ",'next':'/a/b'")));
        Znodes pieces =
                znodes((_, _) -> json(everyAnswer.replace("AQI=", "AQ==").formatted(",'children':0")));

        walks.children(new DataRequest.Children("/a", "b", "c", Optional.empty(), false));
        walks.search("/a", "b", true, _ -> {});
        walks.sizes("/a", _ -> {});
        walks.subtrees(Instant.EPOCH, Instant.EPOCH.plusMillis(1500));
        pieces.znode("/a");
        walks.write("/a", new byte[] {1, 2}, 3, Optional.of(4L));
        walks.create("/a", new byte[] {1, 2});
        walks.deletionOf("/a");
        walks.delete("/a", "ff");
        List<Object> full = takeSent();
        walks.children(new DataRequest.Children("/", "", "", Optional.empty(), false));
        walks.search("/", "b", false, _ -> {});
        walks.write("/a", new byte[0], 0, Optional.empty());

        GoldenJson.assertWritten("command-data-requests", full, takeSent());
    }

    private List<Object> takeSent() throws IOException {
        List<Object> requests = new ArrayList<>();
        for (Map.Entry<String, String> request : sent.stream().distinct().toList()) {
            requests.add(Map.of(request.getKey(), new TreeMap<>(JSON.std.mapFrom(request.getValue()))));
        }
        sent.clear();
        return requests;
    }
}
