package io.arkeeper.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LimitsTest {

    @Test
    void allProblemsAreSaidAtOnce() {
        assertThatThrownBy(() -> Limits.read(new MemberProperties(Map.of(
                        "limits.connections", "-1",
                        "limits.requestBytes", "1000",
                        "limits.outstandingRequests", "0",
                        "limits.largeRequestBytes", "999",
                        "limits.sessionsPerSecond", "-1",
                        "limits.malformedPerSecond", "-1",
                        "limits.words", "srvr,STAT,x=y"))))
                .isInstanceOf(InvalidSettings.class)
                .hasMessage("""
                        limits.connections is -1, expected 0 or more; use 2000
                        limits.requestBytes is 1000, expected 65536 or more; use 1048575
                        limits.outstandingRequests is 0, expected 1 or more; use 1000
                        limits.largeRequestBytes is 999, expected 1000 or more; raise it, or lower limits.requestBytes
                        limits.sessionsPerSecond is -1, expected 0 or more; use 1000
                        limits.malformedPerSecond is -1, expected 0 or more; use 20
                        limits.words is 'STAT', expected four letters or *; use srvr
                        limits.words is 'x=y', expected four letters or *; use srvr""");
    }

    @Test
    void noSessionsAtAllCannotBeSaid_unlimitedCan() {
        Limits unlimited = Limits.read(new MemberProperties(Map.of(
                "limits.connections", "0",
                "limits.requestBytes", "65536",
                "limits.outstandingRequests", "1",
                "limits.largeRequestBytes", "65536",
                "limits.sessionsPerSecond", "0",
                "limits.malformedPerSecond", "0",
                "limits.words", "")));

        assertThat(unlimited.keys())
                .containsEntry("maxCnxns", 0)
                .containsEntry("connection_throttle_tokens", 0)
                .containsEntry("connection_throttle_fill_count", 1)
                .containsEntry("4lw.commands.whitelist", "");
    }
}
