package io.arkeeper.cli.operation.adopt;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.testing.HeardSentences;
import io.arkeeper.cli.testing.NoEnsemble;
import io.arkeeper.core.adopt.FollowOrder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AdoptionTest {

    /** An earlier file of values names its image by a digest, which the chart cannot judge. */
    @Test
    void membersBefore060GetNoOrder() {
        Ensemble members = new NoEnsemble() {
            @Override
            public List<String> pods() {
                return List.of("zk-0");
            }

            @Override
            public HttpGet.Answer get(String pod, String path, Duration timeout) {
                return new HttpGet.Answer(200, "{\"name\":\"zk-0\",\"id\":1,\"version\":\"0.5.0\"}");
            }
        };
        OutsideServers old = new OutsideServers(Optional.of("1=a:1:2"), Optional.empty());
        FollowOrder order = old.orderByName(old.settings());

        assertThatThrownBy(() -> new Adoption(members, new HeardSentences(), Duration.ZERO).follow(order))
                .hasMessageContaining("older than 0.6.0: zk-0 (0.5.0)");
    }
}
