package io.arkeeper.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** With real sockets on loopback. */
final class ConnectionProbeIT {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void aFrozenProcessAndAnEndedOneAreNotSilent() throws IOException {
        int port;
        try (ServerSocket frozen = new ServerSocket(0, 50, LOOPBACK)) {
            port = frozen.getLocalPort();
            assertThat(ConnectionProbe.isSilentAtHttp(LOOPBACK, port)).isFalse();
        }
        assertThat(ConnectionProbe.isSilent(LOOPBACK, port)).isFalse();
    }

    /** Linux drops the packets of new connections while the backlog is full. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void droppedPacketsAreSilence() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK);
                Socket _ = new Socket(LOOPBACK, server.getLocalPort());
                Socket _ = new Socket(LOOPBACK, server.getLocalPort())) {
            assertThat(ConnectionProbe.isSilent(LOOPBACK, server.getLocalPort()))
                    .isTrue();
        }
    }
}
