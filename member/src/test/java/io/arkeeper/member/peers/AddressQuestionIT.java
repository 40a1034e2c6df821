package io.arkeeper.member.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The question for a member's address, against sockets on the loopback address. */
final class AddressQuestionIT {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String HOST = "no-such-name.invalid";
    private static final MemberIdentity SELF = new MemberIdentity("test", "zk", 0);

    @Test
    void aQuestionNeedsNoDnsAndHasAConnectionOfItsOwn() throws IOException {
        MemberAddress member = new MemberAddress(new MemberId(2), InetAddress.ofLiteral("10.0.0.2"));
        Set<String> seen = ConcurrentHashMap.newKeySet();
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, MemberAddress.PATH, exchange -> {
            seen.add(exchange.getRequestHeaders().getFirst("Host") + " from " + exchange.getRemoteAddress());
            byte[] body = member.json(SELF).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            int port = server.getAddress().getPort();
            AddressQuestion question = new AddressQuestion(SELF, port);

            assertThat(question.ask(HOST, LOOPBACK, Optional.empty())).contains(member);
            assertThat(question.ask(HOST, LOOPBACK, Optional.of(member))).contains(member);
            assertThat(seen).hasSize(2).allMatch(request -> request.startsWith(HOST + ":" + port + " from "));
        } finally {
            server.stop(0);
        }
    }

    @Test
    @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aQuestionToASilentMemberEnds() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, LOOPBACK)) {
            assertThatThrownBy(() ->
                            new AddressQuestion(SELF, silent.getLocalPort()).ask(HOST, LOOPBACK, Optional.empty()))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }
}
