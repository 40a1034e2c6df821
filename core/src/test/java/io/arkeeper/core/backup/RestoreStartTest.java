package io.arkeeper.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestoreStartTest {
    private static final EnsembleId RESTORED = new EnsembleId("b".repeat(16));

    private static PeerStatement peer(String state) {
        return state.equals("down")
                ? new PeerStatement.Silent("down")
                : new PeerStatement.Answered(
                        state.equals("empty") ? DiskContent.AWAITING_SYNC : DiskContent.DATA,
                        3,
                        Optional.empty(),
                        state.endsWith("serves"),
                        Optional.of(RESTORED).filter(_ -> state.startsWith("restored")));
    }

    @ParameterizedTest
    @CsvSource({
        "empty, empty, true",
        "empty, down, true",
        "empty, old, true",
        "old, down, false",
        "down, down, false",
        "empty, old serves, false"
    })
    void theRestoredMemberStarts_onceTheOldDataCannotBeServed(String second, String third, boolean starts) {
        Set<MemberId> voters = Set.of(new MemberId(1), new MemberId(2), new MemberId(3));
        Map<MemberId, PeerStatement> peers = Map.of(new MemberId(2), peer(second), new MemberId(3), peer(third));
        assertThat(RestoreStart.ofRestored(new MemberIdentity("test", "zk", 0), voters, peers)
                        .yes())
                .isEqualTo(starts);
    }

    @ParameterizedTest
    @CsvSource({"restored serves, true", "restored, false", "old serves, false", "down, false"})
    void theOthersJoinOnlyTheRestoredEnsemble(String first, boolean starts) {
        assertThat(RestoreStart.ofOther(RESTORED, Map.of(new MemberId(1), peer(first)))
                        .yes())
                .isEqualTo(starts);
    }

    @ParameterizedTest
    @CsvSource({
        "old serves, 300, true",
        "old serves, 299, false",
        "scaled away, 300, true",
        "old, 86400, false",
        "down, 86400, false",
        "restored serves, 86400, false"
    })
    void anOrderExpires_onlyIfItsSourceCannotHaveBegun(String source, int seconds, boolean expires) {
        RestoreOrder order =
                new RestoreOrder(RESTORED, new MemberId(3), 4097, Set.of(new MemberId(1), new MemberId(2)));
        Map<MemberId, PeerStatement> peers = source.equals("scaled away")
                ? Map.of(new MemberId(2), peer("old serves"))
                : Map.of(new MemberId(2), peer("old serves"), new MemberId(3), peer(source));
        assertThat(RestoreStart.hasExpired(order, Duration.ofSeconds(seconds), peers))
                .isEqualTo(expires);
    }
}
