package io.arkeeper.core.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OldServersTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1=a:2888:3888,2=[::1]:2888:3888",
                " 2 = [::1]:2888:3888 , 1=a:2888:3888,",
                "1=a:2888:3888，2=[::1]:2888:3888",
                "server.1=a:2888:3888:participant;0.0.0.0:2181\r\nserver.2=[::1]:2888:3888;2181\r\n"
            })
    void readsWhatPeopleTypeAndPaste(String text) {
        assertThat(OldServers.parse(text).text()).isEqualTo("1=a:2888:3888,2=[::1]:2888:3888");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a:2181               | ID=HOST:QUORUM-PORT:ELECTION-PORT
            1=a:1:2;2=b:1:2      | ID=HOST:QUORUM-PORT:ELECTION-PORT
            1=a:2888:70000       | from 1 to 65535
            1=0.0.0.0:2888:3888  | an address to connect to
            1=a:1:2,1=b:1:2      | the id 1
            1=a:1:2,2=a:1:2      | the address a:2
            1=a:1:2:observer     | no old server votes
            """)
    void namesWhatIsWrong(String text, String cause) {
        assertThatThrownBy(() -> OldServers.parse(text)).hasMessageContaining(cause);
    }

    @Test
    void membersFollowUnderIdsThatBeginNoOldSessionId() {
        OldServers old = OldServers.parse("1=a:1:2,81=b:1:2,339=c:1:2");
        assertThat(Stream.of(0, 1, 2).map(old::followingId)).containsExactly(82L, 84L, 85L);
    }
}
