package io.arkeeper.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;

/** Ports for tests that run beside a local ensemble and other programs, where port 0 is not possible. */
public record FreePorts(int client, int quorum, int election, int http, int control) {

    /** They are free on all addresses at this moment, and nothing reserves them. */
    public static FreePorts ofMember() {
        try (ServerSocket client = new ServerSocket(0);
                ServerSocket quorum = new ServerSocket(0);
                ServerSocket election = new ServerSocket(0);
                ServerSocket http = new ServerSocket(0);
                ServerSocket control = new ServerSocket(0)) {
            return new FreePorts(
                    client.getLocalPort(),
                    quorum.getLocalPort(),
                    election.getLocalPort(),
                    http.getLocalPort(),
                    control.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
