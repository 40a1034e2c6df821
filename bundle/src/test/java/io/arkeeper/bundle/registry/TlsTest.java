package io.arkeeper.bundle.registry;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.bundle.testing.FakeRegistry;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which certificates are accepted, and the errors for the others. */
final class TlsTest {

    private static final Digest ANY = new Digest("0".repeat(64));
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    private Path directory;

    private final TestAuthority ca = new TestAuthority("House");
    private Path caFile;

    @BeforeEach
    void writeTheCaFile() throws Exception {
        caFile = Files.writeString(directory.resolve("ca.crt"), ca.certificate());
    }

    /** A valid certificate for this address. */
    private static SSLContext valid(TestAuthority authority, String address) {
        return authority.context(authority.issue(address));
    }

    @Test
    void aGivenCaIsTrusted() throws Exception {
        try (FakeRegistry registry = serving(valid(ca, "127.0.0.1"))) {
            assertThat(ask(registry, Optional.of(caFile))).isFalse();
        }
    }

    @Test
    void theCasOfTheOperatingSystemAreTrusted() throws Exception {
        SystemCertificates system = new SystemCertificates(Map.of(), List.of(directory.resolve("missing"), caFile));

        assertTrusted(system);
    }

    @Test
    void theCaInSslCertFileIsTrusted() throws Exception {
        Path other = Files.writeString(directory.resolve("other.crt"), new TestAuthority("Other").certificate());
        Map<String, String> environment = Map.of("SSL_CERT_FILE", caFile.toString());

        assertTrusted(new SystemCertificates(environment, List.of(other)));
        assertThat(new SystemCertificates(environment, List.of(other)).files()).containsExactly(caFile);
    }

    @Test
    void theCasInSslCertDirAreTrusted() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("certs"));
        Files.writeString(folder.resolve("README"), "no certificate");
        Files.copy(caFile, folder.resolve("ca.pem"));
        String folders = directory.resolve("missing") + ":" + folder;

        assertTrusted(new SystemCertificates(Map.of("SSL_CERT_DIR", folders), List.of()));
    }

    private void assertTrusted(SystemCertificates system) throws Exception {
        try (FakeRegistry registry = serving(valid(ca, "127.0.0.1"))) {
            assertThat(ask(registry.host(), Optional.empty(), system)).isFalse();
        }
    }

    @Test
    void aBrokenTlsConnectionIsRetried() throws Exception {
        SSLContext context = valid(ca, "127.0.0.1");
        AtomicInteger asked = new AtomicInteger();
        try (FakeRegistry registry = serving(context)) {
            registry.play(exchange -> {
                if (asked.incrementAndGet() > 2) {
                    return false;
                }
                exchange.close(); // without an answer
                return true;
            });

            assertThat(ask(registry, Optional.of(caFile))).isFalse();
        }
        assertThat(asked).hasValue(3);
    }

    @Test
    void anUnknownCaIsNotTrusted() throws Exception {
        try (FakeRegistry registry = serving(valid(ca, "127.0.0.1"))) {
            assertFails(
                    () -> ask(registry, Optional.empty()),
                    "registry %s cannot be used: its certificate is not signed by a trusted CA; give the CA with --ca-file"
                            .formatted(registry.host()));
        }
    }

    @Test
    void anotherCaOfTheSameNameIsNotTrusted() throws Exception {
        TestAuthority otherCa = new TestAuthority("House");
        try (FakeRegistry registry = serving(valid(otherCa, "127.0.0.1"))) {
            assertThatThrownBy(() -> ask(registry, Optional.of(caFile)))
                    .isInstanceOfSatisfying(
                            BundleFailure.class,
                            failure -> assertThat(failure.kind()).isEqualTo(BundleFailure.Kind.REGISTRY))
                    .hasMessageStartingWith("registry %s cannot be used: ".formatted(registry.host()));
        }
    }

    @Test
    void anExpiredCertificateIsReported() throws Exception {
        Instant from = Instant.now().minus(YEAR.multipliedBy(2));
        try (FakeRegistry registry = serving(ca.context(ca.issue(from, YEAR, "127.0.0.1")))) {
            assertThatThrownBy(() -> ask(registry, Optional.of(caFile)))
                    .isInstanceOfSatisfying(
                            BundleFailure.class,
                            failure -> assertThat(failure.kind()).isEqualTo(BundleFailure.Kind.REGISTRY))
                    .hasMessageMatching(
                            "registry %s cannot be used: its certificate has expired \\(NotAfter: .*\\); renew it"
                                    .formatted(registry.host()));
        }
    }

    @Test
    void aCertificateForAnotherNameIsRefused() throws Exception {
        try (FakeRegistry registry = serving(valid(ca, "10.9.8.7"))) {
            assertFails(
                    () -> ask(registry, Optional.of(caFile)),
                    "registry %s cannot be used: its certificate is not valid (No subject alternative names matching IP address 127.0.0.1 found); use a name that the certificate has"
                            .formatted(registry.host()));
        }
    }

    @Test
    void aRegistryWithoutTls() throws Exception {
        try (ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> answerPlainly(listening));
            String host = "127.0.0.1:" + listening.getLocalPort();

            assertFails(
                    () -> ask(host, Optional.empty()),
                    "registry %s cannot be used: TLS failed (Unsupported or unrecognized SSL message); if the registry has no TLS, give --plain-http"
                            .formatted(host));
        }
    }

    /** As registries written in Go do. */
    private static void answerPlainly(ServerSocket listening) {
        try (Socket client = listening.accept()) {
            client.getOutputStream()
                    .write("HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request\n".getBytes(US_ASCII));
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // the client closed the connection
        }
    }

    @Test
    void aFileWithoutCaIsReportedFirst() throws Exception {
        Path nothing = Files.writeString(directory.resolve("nothing.crt"), "nothing");

        assertThatThrownBy(
                        () -> TrustedCertificates.of(Optional.of(nothing), new SystemCertificates(Map.of(), List.of())))
                .hasMessage("%s is not a PEM file with certificates; give the CA of your registry".formatted(nothing));
        assertThatThrownBy(() -> TrustedCertificates.of(
                        Optional.of(directory.resolve("missing.crt")), new SystemCertificates(Map.of(), List.of())))
                .hasMessage(
                        "%s cannot be read; check the path of the CA file".formatted(directory.resolve("missing.crt")));
    }

    private static FakeRegistry serving(SSLContext tls) throws Exception {
        return new FakeRegistry(Optional.of(tls));
    }

    private static boolean ask(FakeRegistry registry, Optional<Path> caFile) throws InterruptedException {
        return ask(registry.host(), caFile);
    }

    private static boolean ask(String host, Optional<Path> caFile) throws InterruptedException {
        return ask(host, caFile, new SystemCertificates(Map.of(), List.of()));
    }

    private static boolean ask(String host, Optional<Path> caFile, SystemCertificates system)
            throws InterruptedException {
        try (Registry client = new Registry(
                RegistryAddress.parse("https://" + host, false),
                Optional.empty(),
                TrustedCertificates.of(caFile, system),
                RetryPolicy.DEFAULT,
                pause -> {},
                InstantSource.system())) {
            return client.blobSize("arkeeper/zookeeper", ANY).isPresent();
        }
    }

    private static void assertFails(ThrowingCallable act, String sentence) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        BundleFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(BundleFailure.Kind.REGISTRY))
                .hasMessage(sentence);
    }
}
