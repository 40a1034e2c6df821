package io.arkeeper.member.server.clients;

import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;

/** A client port that can refuse clients although the server serves. It still answers four-letter commands. */
public interface RefusingPort {

    /** The reason with which such connections are counted. */
    DisconnectReason REFUSED = DisconnectReason.CLOSE_ALL_CONNECTIONS_FORCED;

    /** Closes the open connections and each new one, or ends that. Their sessions live on at the leader. */
    void refuseClients(boolean refuses);
}
