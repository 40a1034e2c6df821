package io.arkeeper.cli.operation.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.security.auth.login.ConfigFile;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldCredentials;
import io.arkeeper.core.adopt.OldSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OutsideServersTest {

    private static final String SASL =
            "quorum.auth.serverRequireSasl=true\r\n-Djava.security.auth.login.config=jaas.conf\r\n";

    @TempDir
    private Path root;

    private FollowOrder order(String config, String encoding) throws IOException {
        OutsideServers old = new OutsideServers(
                Optional.of("1=a:1:2"),
                Optional.of(Files.write(root.resolve("zoo.cfg"), config.getBytes(Charset.forName(encoding)))));
        return old.orderByName(old.settings());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void findsTheLoginOfLearners(String encoding) throws IOException {
        Files.writeString(root.resolve("jaas.conf"), """
                Client { a.Module required username="client" password="other"; };
                // QuorumLearner { a.Module required username="former" password="other"; };
                QuorumLearner { a.Module required username=peer_1 password="密码 }; //"; };
                """);
        assertThat(order("\uFEFF" + SASL, encoding).credentials().login())
                .contains(new OldCredentials.Login("peer_1", "密码 }; //"));
    }

    @Test
    void aFileInAnotherEncodingGivesThePasswordThatTheOldServersRead() throws IOException {
        Path file = Files.writeString(root.resolve("jaas.conf"), """
                // 集群内部认证
                QuorumLearner { a.Module required username=peer password="密码"; };
                """, Charset.forName("GBK"));
        String ofTheJdk = (String) new ConfigFile(file.toUri())
                .getAppConfigurationEntry("QuorumLearner")[0]
                .getOptions()
                .get("password");

        assertThat(order(SASL, "UTF-8").credentials().login()).contains(new OldCredentials.Login("peer", ofTheJdk));
    }

    @Test
    void namesWhatIsMissing() throws IOException {
        assertThatThrownBy(() -> order("sslQuorum=true", "UTF-8"))
                .hasMessageContaining("lack ssl.quorum.keyStore.location");
        assertThatThrownBy(() -> order(SASL, "UTF-8")).hasMessageContaining("jaas.conf cannot be read");
        Files.writeString(root.resolve("jaas.conf"), "QuorumLearner { a.Krb5LoginModule required useKeyTab=true; };");
        assertThatThrownBy(() -> order(SASL, "UTF-8")).hasMessageContaining("Kerberos");
    }

    @Test
    void aHierarchicalQuorumIsRefusedBeforeAnyMemberStarts() {
        assertThatThrownBy(() -> order("group.1=1:2:3\nweight.1=10", "UTF-8")).hasMessageContaining("hierarchical");
    }

    @Test
    void theClientPortComesFromTheList_thenFromTheConfiguration() {
        OutsideServers old = new OutsideServers(Optional.of("server.11=a:1:2;2191, 1 = b:1:2"), Optional.empty());

        assertThat(old.clientAddress(11, new OldSettings(Map.of("clientPort", "2190"))))
                .isEqualTo(InetSocketAddress.createUnresolved("a", 2191));
        assertThat(old.clientAddress(1, new OldSettings(Map.of("clientPort", "2190"))))
                .isEqualTo(InetSocketAddress.createUnresolved("b", 2190));
    }
}
