package io.arkeeper.core.tls;

import io.arkeeper.core.InvalidSetting;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member's certificate and key, and the CAs it trusts: the contents of a Secret as cert-manager writes it.
 *
 * @param chain the certificate, then the intermediate certificates
 * @param key of the first certificate
 * @param authorities the trusted CAs; more than one while they change
 */
public record TlsMaterial(List<X509Certificate> chain, PrivateKey key, List<X509Certificate> authorities) {

    public static final String CERTIFICATE_FILE = "tls.crt";
    public static final String KEY_FILE = "tls.key";
    public static final String AUTHORITIES_FILE = "ca.crt";

    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";
    private static final String ANY = "2.5.29.37.0";

    public TlsMaterial {
        chain = List.copyOf(chain);
        authorities = List.copyOf(authorities);
    }

    /**
     * Reads the three files.
     *
     * @throws InvalidSetting with a sentence where one of them holds something else
     */
    public static TlsMaterial read(String certificate, String key, String authorities) {
        return new TlsMaterial(
                chainIn(certificate),
                PrivateKeyReader.read(KEY_FILE, key),
                certificates(AUTHORITIES_FILE, authorities, "the certificates of the trusted CAs"));
    }

    /** @throws InvalidSetting unless the text of tls.crt has at least one certificate */
    public static List<X509Certificate> chainIn(String certificate) {
        return certificates(CERTIFICATE_FILE, certificate, "the member's certificate and the intermediate ones");
    }

    private static List<X509Certificate> certificates(String file, String text, String expected) {
        List<PemBlock> blocks = PemBlock.read(text).stream()
                .filter(block -> block.label().equals("CERTIFICATE"))
                .toList();
        if (blocks.isEmpty()) {
            throw new InvalidSetting("%s holds no certificate in PEM; put %s there".formatted(file, expected));
        }
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            List<X509Certificate> certificates = new ArrayList<>();
            for (PemBlock block : blocks) {
                certificates.add(
                        (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.bytes())));
            }
            return certificates;
        } catch (CertificateException | IllegalArgumentException e) {
            throw new InvalidSetting("%s cannot be read (%s); put %s there, in PEM".formatted(file, e, expected));
        }
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }

    public CertificateLife life() {
        return CertificateLife.of(certificate());
    }

    /** Until when the certificate and all that signed it are valid, whichever ends first. */
    public Instant validUntil() {
        return firstToEnd().until();
    }

    /** The life that ends at {@link #validUntil}. */
    public CertificateLife firstToEnd() {
        return firstToEnd(Stream.concat(path(chain).stream(), signer().stream()));
    }

    private static CertificateLife firstToEnd(Stream<X509Certificate> links) {
        return links.map(CertificateLife::of)
                .min(Comparator.comparing(CertificateLife::until))
                .orElseThrow();
    }

    /** The life that has ended in a peer's chain, if these CAs would have trusted the chain until then. */
    public Optional<CertificateLife> expiredIn(List<X509Certificate> peer, Instant now) {
        return Optional.of(firstToEnd(path(peer).stream()))
                .filter(life ->
                        now.isAfter(life.until()) && signer(peer, life.until()).isPresent());
    }

    /** A sentence about the certificate that ends first, once that is near. */
    public Optional<String> warning(Instant now) {
        Optional<X509Certificate> signer = signer();
        return life().warning(now)
                .or(() -> late(path(chain).stream().skip(1), now)
                        .map(link -> "the intermediate certificate of %s in tls.crt %s; renew it"
                                .formatted(link.getSubjectX500Principal(), end(link, now))))
                .or(() -> late(signer.stream(), now)
                        .map(ca ->
                                "the CA %s in ca.crt, which signed the certificate, %s; add its successor to ca.crt, and issue new certificates with it"
                                        .formatted(ca.getSubjectX500Principal(), end(ca, now))))
                .or(() -> late(authorities.stream(), now)
                        .map(ca -> "the CA %s in ca.crt %s; remove it once no certificate that it signed is in use"
                                .formatted(ca.getSubjectX500Principal(), end(ca, now))));
    }

    private static Optional<X509Certificate> late(Stream<X509Certificate> certificates, Instant now) {
        return certificates
                .filter(certificate -> CertificateLife.of(certificate).isLate(now))
                .min(Comparator.comparing(
                        certificate -> CertificateLife.of(certificate).until()));
    }

    private static String end(X509Certificate certificate, Instant now) {
        return CertificateLife.of(certificate).end(now);
    }

    /** Whether one of these CAs is trusted. A renewed certificate with the same name and key is the same CA. */
    public boolean trustsAnyOf(List<X509Certificate> others) {
        return authorities.stream()
                .anyMatch(own -> others.stream()
                        .anyMatch(other -> own.getPublicKey().equals(other.getPublicKey())
                                && Objects.equals(own.getSubjectX500Principal(), other.getSubjectX500Principal())));
    }

    /** The certificate's serial number in hexadecimal, to find it in other tools. */
    public String serial() {
        return HexFormat.ofDelimiter(":")
                .formatHex(certificate().getSerialNumber().toByteArray());
    }

    /** Why it cannot be used for these hosts at this time, a sentence each; empty if it can. */
    public List<String> problems(Collection<String> hosts, Instant now) {
        List<String> problems = new ArrayList<>();
        if (!PrivateKeyReader.belongTogether(key, certificate())) {
            problems.add("tls.key does not belong to the certificate in tls.crt; update both files together");
        }
        life().problem(now).ifPresent(problems::add);
        List<String> names = CertificateNames.of(certificate());
        List<String> missing = CertificateNames.missing(names, hosts);
        if (!missing.isEmpty()) {
            problems.add("the certificate is for %s and not for %s; issue one with these DNS names as well"
                    .formatted(names.isEmpty() ? "no DNS name" : String.join(", ", names), String.join(", ", missing)));
        }
        if (!servesBoth()) {
            problems.add(
                    "the certificate is not valid for both servers and clients, and a member is both; issue one with"
                            + " the usages 'server auth' and 'client auth'");
        }
        if (!isTrusted(now)) {
            problems.add("no CA in ca.crt signed the certificate, which %s issued; add that CA to ca.crt"
                    .formatted(certificate().getIssuerX500Principal()));
        }
        return problems;
    }

    private boolean servesBoth() {
        try {
            List<String> usages = certificate().getExtendedKeyUsage();
            return usages == null || usages.contains(ANY) || (usages.contains(SERVER) && usages.contains(CLIENT));
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    /**
     * Checks at {@code now}, or at the nearer end of its life: {@link CertificateLife#problem} reports that it ended.
     */
    public boolean isTrusted(Instant now) {
        return signer(chain, life().nearest(now)).isPresent();
    }

    /** The CA that signed the certificate, checked for the time of its issue. */
    private Optional<X509Certificate> signer() {
        return signer(chain, life().from()).or(() -> signer(chain, life().until()));
    }

    private Optional<X509Certificate> signer(List<X509Certificate> links, Instant at) {
        try {
            Set<TrustAnchor> anchors =
                    authorities.stream().map(ca -> new TrustAnchor(ca, null)).collect(Collectors.toSet());
            PKIXParameters parameters = new PKIXParameters(anchors);
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(at));
            PKIXCertPathValidatorResult result = (PKIXCertPathValidatorResult) CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(path(links)), parameters);
            return Optional.of(result.getTrustAnchor().getTrustedCert());
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    /** The certificate and the intermediate ones. */
    private List<X509Certificate> path(List<X509Certificate> links) {
        return links.stream()
                .filter(link -> !authorities.contains(link) || link.equals(links.getFirst()))
                .toList();
    }

    /** Never the key. */
    @Override
    public String toString() {
        return "certificate %s, valid until %s, %d CAs".formatted(serial(), life().until(), authorities.size());
    }
}
