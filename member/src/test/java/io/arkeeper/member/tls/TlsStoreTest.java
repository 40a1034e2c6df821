package io.arkeeper.member.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.report.ClientCertificate;
import io.arkeeper.core.tls.TlsMaterial;
import io.arkeeper.member.server.credentials.RefusedCertificates;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestAuthority.Issued;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsStoreTest {

    private static final String HOST = "zk-0.zk-headless.test.svc.cluster.local";
    private static final String NAMES = "*.zk-headless.test.svc.cluster.local";

    @TempDir
    private Path root;

    private final TestAuthority authority = new TestAuthority("House");
    private Instant now = Instant.now();
    private final InstantSource clock = () -> now;
    private MountedSecret secret;

    @BeforeEach
    void mount() throws IOException {
        secret = new MountedSecret(root.resolve("tls"));
    }

    private TlsStore open() {
        return TlsStore.open(new SecretFiles(secret.directory()), HOST, clock);
    }

    @Test
    void takesOverWhatIsPutInPlace() throws IOException {
        secret.put(authority.issue(NAMES), authority);
        TlsStore store = open();
        String first = store.material().serial();

        store.look();
        assertThat(store.material().serial()).isEqualTo(first);
        assertThat(store.adopted()).isZero();

        TestAuthority next = new TestAuthority("Next");
        secret.put(next.issue(NAMES), authority, next);
        store.look();
        assertThat(store.material().serial()).isNotEqualTo(first);
        assertThat(store.material().authorities()).hasSize(2);
        assertThat(store.adopted()).isEqualTo(1);
        assertThat(store.problem()).isEmpty();
    }

    /** Each rendering of the chart without a cluster makes a CA of the same name with another key. */
    @Test
    void warnsIfNoTrustedCaRemains_untilTheFirstIsBack() throws IOException {
        secret.put(authority.issue(NAMES), authority);
        TlsStore store = open();

        for (TestAuthority rendered : List.of(new TestAuthority("House"), new TestAuthority("House"))) {
            secret.put(rendered.issue(NAMES), rendered);
            store.look();
            assertThat(store.warning())
                    .get()
                    .asString()
                    .contains("ca.crt has none of the CAs that this member trusted");
        }
        assertThat(store.adopted()).isEqualTo(2);

        secret.put(authority.issue(NAMES), authority);
        store.look();
        assertThat(store.warning()).isEmpty();
    }

    @Test
    void theWarningAboutReplacedCasOutlastsARenewal_andEndsAfterADay() throws IOException {
        secret.put(authority.issue(NAMES), authority);
        TlsStore store = open();
        TestAuthority next = new TestAuthority("Next");
        secret.put(next.issue(NAMES), next);
        store.look();

        now = now.plus(Duration.ofHours(23));
        secret.put(next.issue(NAMES), next);
        store.look();
        assertThat(store.warning()).isPresent();

        now = now.plus(Duration.ofHours(1));
        assertThat(store.warning()).isEmpty();
    }

    @Test
    void aCaThatIsReplacedStepByStepCausesNoWarning() throws IOException {
        secret.put(authority.issue(NAMES), authority);
        TlsStore store = open();
        TestAuthority next = new TestAuthority("Next");

        secret.put(authority.issue(NAMES), authority, next);
        store.look();
        assertThat(store.warning()).isEmpty();

        secret.put(next.issue(NAMES), next);
        store.look();
        assertThat(store.warning()).isEmpty();
        assertThat(store.adopted()).isEqualTo(2);
    }

    @Test
    void refusesWhatCannotBeUsed_andKeepsThePreviousVersion() throws IOException {
        Issued good = authority.issue(NAMES);
        secret.put(good, authority);
        TlsStore store = open();
        String first = store.material().serial();

        secret.put(good.certificate(), authority.issue(NAMES).key(), authority.certificate());
        store.look();
        store.look();

        assertThat(store.material().serial()).isEqualTo(first);
        assertThat(store.problem())
                .hasValueSatisfying(sentence -> assertThat(sentence)
                        .isEqualTo(
                                "tls.key does not belong to the certificate in tls.crt; update both files together"));
        assertThat(store.refused()).isEqualTo(1);

        secret.put(authority.issue("zk-0.elsewhere"), authority);
        store.look();
        assertThat(store.problem())
                .hasValueSatisfying(sentence ->
                        assertThat(sentence).startsWith("the certificate is for zk-0.elsewhere and not for " + HOST));
        assertThat(store.refused()).isEqualTo(2);

        secret.put(good, authority);
        store.look();
        assertThat(store.problem()).isEmpty();
        assertThat(store.material().serial()).isEqualTo(first);
    }

    @Test
    void missingFilesAreRefusedToo() throws IOException {
        Issued good = authority.issue(NAMES);
        secret.put(good, authority);
        TlsStore store = open();

        Files.delete(secret.directory().resolve("..data").toRealPath().resolve("ca.crt"));
        store.look();

        assertThat(store.problem())
                .hasValue("ca.crt cannot be read in %s (NoSuchFileException); the Secret needs the keys tls.crt,"
                                .formatted(secret.directory())
                        + " tls.key and ca.crt");
    }

    @Test
    void whatIsNotValidYetIsTakenOnceItIs() throws IOException {
        secret.put(authority.issue(NAMES), authority);
        TlsStore store = open();
        String first = store.material().serial();
        secret.put(authority.issue(now.plusSeconds(60), Duration.ofDays(10), NAMES), authority);
        store.look();
        assertThat(store.material().serial()).isEqualTo(first);

        now = now.plusSeconds(61);
        store.look();

        assertThat(store.material().serial()).isNotEqualTo(first);
        assertThat(store.problem()).isEmpty();
        assertThat(store.refused()).isEqualTo(1);
    }

    @Test
    void warnsInTimeOfTheEnd() throws IOException {
        secret.put(authority.issue(now.minusSeconds(1), Duration.ofDays(100), NAMES), authority);
        TlsStore store = open();
        assertThat(store.warning()).isEmpty();

        now = now.plus(Duration.ofDays(90));
        assertThat(store.warning())
                .hasValueSatisfying(
                        sentence -> assertThat(sentence).startsWith("the certificate expires in 9 days, at "));
    }

    @Test
    void warnsOfACaThatExpires_andContinues() throws IOException {
        TestAuthority ending = new TestAuthority("Ending", now.minus(Duration.ofDays(90)), Duration.ofDays(100));
        secret.put(ending.issue(NAMES), ending);
        TlsStore store = open();

        assertThat(store.warning())
                .hasValueSatisfying(sentence -> assertThat(sentence)
                        .startsWith("the CA CN=Ending in ca.crt, which signed the certificate, expires in "));
        assertThat(store.material().validUntil())
                .isBefore(store.material().life().until());

        secret.put(authority.issue(NAMES), ending, authority);
        store.look();
        assertThat(store.problem()).isEmpty();
        assertThat(store.warning())
                .hasValueSatisfying(
                        sentence -> assertThat(sentence).startsWith("the CA CN=Ending in ca.crt expires in "));
    }

    @Test
    void doesNotBeginWithWhatCannotBeUsed() throws IOException {
        secret.put(authority.issue(now.minus(Duration.ofDays(9)), Duration.ofDays(1), NAMES), authority);

        assertThatThrownBy(this::open)
                .isInstanceOf(InvalidSetting.class)
                .hasMessageStartingWith("the certificate expired at ");
    }

    @Test
    void beginsWithACertificateFromAClockThatIsUpToAnHourAhead() throws IOException {
        Instant ahead = now.plus(Duration.ofMinutes(59));
        TestAuthority helm = new TestAuthority("Helm", ahead, Duration.ofDays(3650));
        secret.put(helm.issue(ahead, Duration.ofDays(365), NAMES), helm);

        TlsStore store = open();
        assertThat(store.warning()).get().asString().endsWith("check the clocks");
        now = ahead;
        assertThat(store.warning()).isEmpty();

        now = ahead.minus(Duration.ofMinutes(61));
        assertThatThrownBy(this::open).hasMessageEndingWith("check the clocks");
    }

    /** A renewal keeps the CA that a clock which was ahead has made. */
    @Test
    void trustsACaThatIsNotValidYet() throws IOException {
        TestAuthority ahead = new TestAuthority("Helm", now.plus(Duration.ofHours(8)), Duration.ofDays(3650));
        secret.put(ahead.issue(NAMES), ahead);

        TlsStore store = open();
        X509Certificate[] chain = {store.material().certificate()};

        assertThat(store.warning()).isEmpty();
        assertThatCode(() -> store.trust().checkClientTrusted(chain, "EC")).doesNotThrowAnyException();
    }

    private List<X509Certificate> expiredBy(TestAuthority issuer) {
        Issued issued = issuer.issue(now.minus(Duration.ofDays(9)), Duration.ofDays(1), "app");
        return TlsMaterial.read(issued.certificate(), issued.key(), issuer.certificate())
                .chain();
    }

    @Test
    void onlyATrustedCertificateCountsAsExpired_forTwoMinutes() throws IOException {
        secret.put(authority.issue(NAMES), authority);
        TlsStore store = open();
        RefusedCertificates refusals = store.refusedClients();
        X509Certificate valid = store.material().certificate();
        List<X509Certificate> selfMade = expiredBy(new TestAuthority("House"));

        refusals.refused("self-made", selfMade);
        refusals.refused("valid", List.of(valid));
        refusals.refused("appended", List.of(valid, selfMade.getFirst()));
        refusals.refused("expired", expiredBy(authority));
        refusals.accepted("expired", valid); // another subject behind the same address
        now = now.plusSeconds(119);
        assertThat(refusals.recent()).extracting(ClientCertificate::name).containsExactly("expired");

        now = now.plusSeconds(1);
        assertThat(refusals.recent()).isEmpty();
    }

    @Test
    void theOldestRefusedAddressMakesRoom() throws IOException {
        secret.put(authority.issue(NAMES), authority);
        RefusedCertificates refusals = open().refusedClients();
        List<X509Certificate> expired = expiredBy(authority);

        IntStream.rangeClosed(0, RefusedCertificates.MOST_ADDRESSES).forEach(i -> refusals.refused("a" + i, expired));

        assertThat(refusals.recent())
                .extracting(ClientCertificate::name)
                .hasSize(10)
                .startsWith("a1");
    }
}
