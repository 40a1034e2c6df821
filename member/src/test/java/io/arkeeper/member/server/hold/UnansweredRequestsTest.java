package io.arkeeper.member.server.hold;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.RequestRecord;
import org.junit.jupiter.api.Test;

final class UnansweredRequestsTest {

    private final UnansweredRequests requests = new UnansweredRequests();

    private void add(int xid, int type) {
        requests.add(new Packet(new RequestHeader(xid, type), RequestRecord.fromBytes(new byte[0])));
    }

    @Test
    void anAppliedChangePreventsARepetitionUntilItIsAnswered() {
        add(1, OpCode.setData);
        add(2, OpCode.getData);
        add(3, OpCode.create);
        assertThat(requests.areRepeatable()).isTrue();

        requests.applied(1);
        assertThat(requests.areRepeatable()).isFalse();

        requests.answered(1);
        assertThat(requests.areRepeatable()).isTrue();
        assertThat(requests.needLeader()).isTrue();
        assertThat(requests.removeAll())
                .extracting(packet -> packet.header().getXid())
                .containsExactly(2, 3);
        assertThat(requests.isEmpty()).isTrue();
    }

    @Test
    void eachTransactionCountsForOneChange_ifAClientUsesAnXidTwice() {
        add(7, OpCode.getData);
        add(7, OpCode.setData);
        add(7, OpCode.setData);

        requests.applied(7);
        requests.applied(7);
        requests.answered(7);
        requests.answered(7);

        assertThat(requests.areRepeatable()).isFalse();
    }

    @Test
    void aRequestIsNotRepeatedWithTheRightsOfALaterLogin() {
        add(1, OpCode.setData);
        add(ClientCnxn.AUTHPACKET_XID, OpCode.auth);
        assertThat(requests.areRepeatable()).isFalse();

        requests.answered(ClientCnxn.AUTHPACKET_XID);

        assertThat(requests.areRepeatable()).isFalse();
    }
}
