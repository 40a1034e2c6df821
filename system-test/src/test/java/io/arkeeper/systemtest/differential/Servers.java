package io.arkeeper.systemtest.differential;

import java.io.IOException;
import java.net.InetSocketAddress;

/** An ensemble of {@link #COUNT} servers. Each fault returns when the ensemble has had an election and all serve again. */
public interface Servers {

    int COUNT = 3;

    InetSocketAddress clientAddress(int ordinal);

    void killLeader() throws IOException, InterruptedException;

    void freezeLeader() throws IOException, InterruptedException;
}
