package io.arkeeper.member.adopt;

import io.arkeeper.core.adopt.OldCredentials;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.SaslClientCallbackHandler;

/**
 * Logs in at an old server. ZooKeeper's {@code SaslQuorumAuthLearner} takes the login and {@code fips-mode} from the
 * process, where they are the new ensemble's. The constants are those of its {@code QuorumAuth}.
 */
final class OldLogin {
    private static final long MAGIC = -0xa0dbcafecafe1234L;
    private static final int IN_PROGRESS = 0;
    private static final int ERROR = -1;
    private static final int LONGEST_TOKEN = 4096; // RFC 2831

    private OldLogin() {}

    static void perform(OldCredentials.Login login, Socket socket) throws IOException {
        SaslClient client = Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"},
                login.user(),
                "zookeeper-quorum",
                "zk-quorum-sasl-md5",
                null,
                new SaslClientCallbackHandler(login.password(), "QuorumLearner"));
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        try {
            byte[] token = new byte[0];
            while (!client.isComplete()) {
                out.writeLong(MAGIC);
                out.writeInt(IN_PROGRESS);
                out.writeInt(token.length);
                out.write(token);
                out.flush();
                if (in.readLong() != MAGIC || in.readInt() == ERROR) {
                    throw new SaslException("it rejects " + login);
                }
                token = client.evaluateChallenge(in.readNBytes(Math.clamp(in.readInt(), 0, LONGEST_TOKEN)));
            }
        } finally {
            client.dispose();
        }
    }
}
