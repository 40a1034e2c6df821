package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.server.credentials.TlsSettings;
import io.arkeeper.member.server.credentials.TlsSettings.ClientAuth;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestAuthority.Issued;
import io.arkeeper.testing.TestNames;
import io.arkeeper.testing.TlsProbe;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Real members with the Secrets that cert-manager writes for the chart's Certificate. OpenSSL makes them, by the rules of
 * cert-manager's {@code selfsigned.go} and {@code ParseSingleCertificateChain}: tls.crt has the chain without a
 * self-signed root, and ca.crt has the highest certificate that the issuer knows.
 */
final class CertManagerIT {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String NAMES = "*.zk-headless.test.svc.cluster.local";
    private static final int SECURE = 2281;

    enum Issuer {
        /** The certificate is no CA, and is its own ca.crt. */
        SELF_SIGNED,
        CA,
        /** An intermediate CA whose root Vault does not have: it is in tls.crt and in ca.crt. */
        VAULT,
        VAULT_WITH_ROOT
    }

    @TempDir
    private Path root;

    private MountedSecret secret;

    @BeforeEach
    void mount() throws IOException {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        secret = new MountedSecret(root.resolve("secret"));
    }

    private TestMember start(int ordinal, int servers) throws IOException {
        return TestMember.start(TestMember.withTls(
                TestMember.settings(root, ordinal, servers),
                new TlsSettings(secret.directory(), true, false, ClientAuth.NEED, SECURE, 8443)));
    }

    @ParameterizedTest
    @EnumSource
    void threeMembersForm_andAClientWithTheSameSecretWrites(Issuer issuer) throws Exception {
        issue(issuer);
        Path keys = Files.writeString(root.resolve("client.pem"), mounted("tls.crt") + mounted("tls.key"));
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty("zookeeper.client.secure", "true");
        config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.ssl.keyStore.location", keys.toString());
        config.setProperty("zookeeper.ssl.trustStore.location", secret.directory() + "/ca.crt");
        config.setProperty("zookeeper.ssl.trustStore.type", "PEM");

        try (TestMember first = start(0, 3);
                TestMember second = start(1, 3);
                TestMember third = start(2, 3)) {
            for (TestMember member : List.of(first, second, third)) {
                member.awaitReady(DEADLINE);
            }
            try (ZooKeeper zk = new ZooKeeper(TestNames.host(0) + ":" + SECURE, 40_000, _ -> {}, config)) {
                assertThat(zk.create("/a", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                        .isEqualTo("/a");
            }
        }
    }

    /** A renewed CA has the name of the old one, and another key. */
    @Test
    void withBothCasInTheBundle_clientsOfBothAreAdmitted_untilOneIsRemoved() throws Exception {
        TestAuthority old = new TestAuthority("House");
        TestAuthority renewed = new TestAuthority("House");
        Issued own = old.issue(NAMES);
        secret.put(own, old);
        try (TestMember member = start(0, 1)) {
            member.awaitReady(DEADLINE);
            assertThat(List.of(talks(old, old), talks(renewed, old))).containsExactly(true, false);

            reload(member, own, old, renewed);
            assertThat(List.of(talks(old, old), talks(renewed, old))).containsExactly(true, true);

            own = renewed.issue(NAMES);
            reload(member, own, old, renewed);
            assertThat(List.of(talks(old, renewed), talks(renewed, renewed))).containsExactly(true, true);

            reload(member, own, renewed);
            assertThat(List.of(talks(old, renewed), talks(renewed, renewed))).containsExactly(false, true);
        }
    }

    private void reload(TestMember member, Issued own, TestAuthority... bundle) throws IOException {
        long before = member.member().tls().orElseThrow().store().adopted();
        secret.put(own, bundle);
        await().atMost(DEADLINE)
                .until(() -> member.member().tls().orElseThrow().store().adopted() > before);
    }

    private static boolean talks(TestAuthority ofClient, TestAuthority ofMember) {
        return new TlsProbe(TestNames.host(0), SECURE, Optional.of(ofClient.issue("app.example")), ofMember).talks();
    }

    private String mounted(String file) throws IOException {
        return Files.readString(secret.directory().resolve(file));
    }

    private void issue(Issuer issuer) throws IOException {
        String[] ca = {"basicConstraints=critical,CA:TRUE", "keyUsage=critical,keyCertSign,cRLSign"};
        String top = certificate("root", "root", ca);
        String intermediate = certificate("intermediate", "root", ca);
        String own = certificate(
                "zk",
                switch (issuer) {
                    case SELF_SIGNED -> "zk";
                    case CA -> "root";
                    case VAULT, VAULT_WITH_ROOT -> "intermediate";
                },
                "basicConstraints=critical,CA:FALSE",
                "keyUsage=critical,digitalSignature",
                "extendedKeyUsage=serverAuth,clientAuth",
                "subjectAltName=DNS:" + NAMES + ",DNS:zk,DNS:*.zk-headless");
        String key = Files.readString(root.resolve("zk.key"));
        switch (issuer) {
            case SELF_SIGNED -> secret.put(own, key, own);
            case CA -> secret.put(own, key, top);
            case VAULT -> secret.put(own + intermediate, key, intermediate);
            case VAULT_WITH_ROOT -> secret.put(own + intermediate, key, top);
        }
    }

    private String certificate(String name, String signer, String... extensions) throws IOException {
        Path file = root.resolve(name);
        List<String> command = new ArrayList<>(List.of("openssl", "req", "-x509", "-config", "/dev/null", "-nodes"));
        command.addAll(List.of("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-days", "90"));
        command.addAll(List.of("-subj", "/CN=" + name, "-keyout", file + ".key", "-out", file + ".crt"));
        if (!signer.equals(name)) {
            command.addAll(List.of("-CA", root.resolve(signer) + ".crt", "-CAkey", root.resolve(signer) + ".key"));
        }
        List.of(extensions).forEach(extension -> command.addAll(List.of("-addext", extension)));
        Tool.Result made = Tool.of(command).run();
        assertThat(made.exitCode()).as(made.output()).isZero();
        return Files.readString(Path.of(file + ".crt"));
    }
}
