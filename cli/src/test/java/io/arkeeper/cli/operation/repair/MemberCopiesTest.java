package io.arkeeper.cli.operation.repair;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.testing.NoEnsemble;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MemberCopiesTest {

    private static void requireKept(HttpGet.Answer answer) {
        NoEnsemble ensemble = new NoEnsemble() {
            @Override
            public HttpGet.Answer getControl(String pod, int controlPort, String path, Duration timeout) {
                return answer;
            }
        };
        new MemberCopies(ensemble)
                .requireKept(List.of(Tree.strict(Map.of("name", "zk-0")).as(MemberReport.class)));
    }

    @Test
    void aMemberWithoutRoomStopsTheCommand() {
        assertThatThrownBy(() -> requireKept(new HttpGet.Answer(200, "{\"refusal\": \"no room\"}")))
                .isInstanceOf(CommandFailure.class)
                .hasMessage("zk-0: no room. Nothing was changed");
    }

    @Test
    void aMemberNeedNotListItsCopies() {
        assertThatCode(() -> {
                    requireKept(new HttpGet.Answer(0, "does not answer yet"));
                    requireKept(new HttpGet.Answer(500, "Input/output error"));
                })
                .doesNotThrowAnyException();
    }
}
