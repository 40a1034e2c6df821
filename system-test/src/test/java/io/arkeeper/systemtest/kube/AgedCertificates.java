package io.arkeeper.systemtest.kube;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arkeeper.core.tls.PrivateKeyReader;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.Time;

/** Imitates the years: signs the chart's certificates of the release {@code myzk} again, with an earlier validity. */
public final class AgedCertificates {

    private static final int VALIDITY = 4; // its place in a TBSCertificate (RFC 5280, 4.1)

    private AgedCertificates() {}

    /** The certificates keep their lifetime. */
    public static void endAt(Namespace namespace, Instant end) throws IOException, GeneralSecurityException {
        PrivateKey authority = PrivateKeyReader.read("tls.key", entry(namespace, "myzk-zookeeper-tls-ca", "key"));
        for (String secret : List.of("myzk-zookeeper-tls", "myzk-zookeeper-tls-client")) {
            Certificate old = Certificate.getInstance(Base64.getMimeDecoder()
                    .decode(entry(namespace, secret, "crt").replaceAll("-----[A-Z ]+-----", "")));
            Duration life = Duration.between(
                    old.getStartDate().getDate().toInstant(),
                    old.getEndDate().getDate().toInstant());
            String pem = signed(old, end.minus(life), end, authority);
            // Helm stays the owner of these fields, as it does when real time passes.
            String manifest = namespace
                    .kubectl("get", "secret", secret, "-o", "yaml")
                    .replaceFirst(
                            "(?m)^  tls.crt: .*",
                            "  tls.crt: " + Base64.getEncoder().encodeToString(pem.getBytes(US_ASCII)))
                    .replaceFirst(
                            "renew-after: .*",
                            "renew-after: '%d'"
                                    .formatted(end.minus(life.dividedBy(3)).getEpochSecond()));
            namespace.cluster().applyAs("helm", manifest);
        }
    }

    private static String entry(Namespace namespace, String secret, String suffix) {
        return new String(
                Base64.getDecoder().decode(namespace.field("secret/" + secret, ".data.tls\\." + suffix)), US_ASCII);
    }

    private static String signed(Certificate old, Instant from, Instant end, PrivateKey authority)
            throws IOException, GeneralSecurityException {
        ASN1Encodable[] fields =
                ASN1Sequence.getInstance(old.getTBSCertificate()).toArray();
        fields[VALIDITY] = sequence(new Time(Date.from(from)), new Time(Date.from(end)));
        Signature signature =
                Signature.getInstance(old.getSignatureAlgorithm().getAlgorithm().getId());
        signature.initSign(authority);
        signature.update(sequence(fields).getEncoded());
        return TestAuthority.pem(
                "CERTIFICATE",
                sequence(sequence(fields), old.getSignatureAlgorithm(), new DERBitString(signature.sign()))
                        .getEncoded());
    }

    private static DERSequence sequence(ASN1Encodable... parts) {
        return new DERSequence(parts);
    }
}
