package io.arkeeper.member.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.MemberIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Optional;

/**
 * Asks at {@link MemberAddress#PATH} which member answers. Each question has a connection of its own, because a Service
 * chooses a pod for each connection; the JDK's HTTP clients would use an open one again.
 */
record AddressQuestion(MemberIdentity self, int port) implements PeerLocator.Question {

    private static final int CONNECT_MILLIS = 1_000;
    private static final int READ_MILLIS = 2_000;
    private static final int LONGEST_ANSWER = 2_048; // bytes, with the headers

    @Override
    public Optional<MemberAddress> ask(String host, InetAddress address, Optional<MemberAddress> caller)
            throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            socket.setSoTimeout(READ_MILLIS);
            String target =
                    MemberAddress.PATH + caller.map(own -> "?" + own.query()).orElse("");
            socket.getOutputStream()
                    .write("GET %s HTTP/1.1\r\nHost: %s:%d\r\nConnection: close\r\n\r\n"
                            .formatted(target, host, port)
                            .getBytes(UTF_8));
            String[] answer =
                    new String(socket.getInputStream().readNBytes(LONGEST_ANSWER), UTF_8).split("\r\n\r\n", 2);
            return answer.length == 2 && answer[0].startsWith("HTTP/1.1 200")
                    ? MemberAddress.ofJson(answer[1], self)
                    : Optional.empty();
        }
    }
}
