package io.arkeeper.member.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import java.io.IOException;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MemberAddressTest {

    private static final MemberIdentity SELF = new MemberIdentity("test", "zk", 0);

    @ParameterizedTest
    @CsvSource({"2, 10.0.0.2", "101, fd00::2"})
    void whatIsWritten_isRead(int id, String address) throws IOException {
        MemberAddress member = new MemberAddress(new MemberId(id), InetAddress.ofLiteral(address));

        assertThat(MemberAddress.ofJson(member.json(SELF), SELF)).contains(member);
        assertThat(MemberAddress.ofQuery(member.query())).contains(member);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'namespace':'other','pod':'zk-1','id':2,'address':'10.0.0.2'}",
                "{'namespace':'test','pod':'other-1','id':2,'address':'10.0.0.2'}",
                "{'namespace':'test','pod':'zk-1','id':3,'address':'10.0.0.2'}",
                "{'namespace':'test','pod':'zk-1','id':2,'address':'localhost'}",
                "{'namespace':'test','pod':'zk-1','id':2}",
                "null",
                "<html>",
                ""
            })
    void answersOfOtherEnsemblesAndMalformedOnes_nameNoMember(String json) {
        assertThat(MemberAddress.ofJson(json.replace('\'', '"'), SELF)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"id=2", "id=0&address=10.0.0.2", "id=201&address=10.0.0.2", "id=2&address=face.be"})
    void malformedQueries_nameNoMember(String query) {
        assertThat(MemberAddress.ofQuery(query)).isEmpty();
    }
}
