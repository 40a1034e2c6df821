package io.arkeeper.member.peers;

import io.arkeeper.core.MemberIdentity;
import io.arkeeper.member.net.HttpConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/**
 * Asks at {@link MemberAddress#PATH} which member answers. Each question has a connection of its own, because a Service
 * chooses a pod for each connection; the JDK's HTTP clients would use an open one again.
 */
record AddressQuestion(MemberIdentity self, int port) implements PeerLocator.Question {

    private static final int CONNECT_MILLIS = 1_000;
    private static final int READ_MILLIS = 2_000;
    private static final int MAX_ANSWER_BYTES = 2_048;

    @Override
    public Optional<MemberAddress> ask(String host, InetAddress address, Optional<MemberAddress> caller)
            throws IOException {
        ClassicHttpRequest request = new BasicClassicHttpRequest(
                "GET", MemberAddress.PATH + caller.map(own -> "?" + own.query()).orElse(""));
        request.setHeader("Host", host + ":" + port);
        request.setHeader("Connection", "close");
        try (HttpConnection connection = new HttpConnection(
                new InetSocketAddress(address, port), Optional.empty(), CONNECT_MILLIS, READ_MILLIS)) {
            HttpConnection.Response answer = connection.exchange(request, MAX_ANSWER_BYTES);
            return answer.status() == 200 ? MemberAddress.ofJson(answer.body(), self) : Optional.empty();
        }
    }
}
