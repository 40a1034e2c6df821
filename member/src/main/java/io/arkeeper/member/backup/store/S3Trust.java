package io.arkeeper.member.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The CAs that an S3 server's certificate may come from.
 *
 * @param system public CAs as PEM; the file need not exist
 */
record S3Trust(Path system) {

    /** The image has the public CAs in this file, and its Java runtime has none. */
    static final S3Trust OF_THIS_MACHINE = new S3Trust(Path.of("/etc/ssl/certs/ca-certificates.crt"));

    /** @param given the Secret's {@code ca.crt}, which replaces the public CAs unless it is empty */
    SSLContext context(String given) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        for (Certificate authority : given.isEmpty() ? publicAuthorities() : parse(given.getBytes(UTF_8))) {
            trusted.setCertificateEntry("ca-" + trusted.size(), authority);
        }
        if (trusted.size() == 0) {
            throw new CertificateException("no certificate");
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private List<Certificate> publicAuthorities() throws IOException, GeneralSecurityException {
        TrustManagerFactory ofJdk = TrustManagerFactory.getInstance("PKIX");
        ofJdk.init((KeyStore) null);
        List<Certificate> all =
                new ArrayList<>(List.of(((X509TrustManager) ofJdk.getTrustManagers()[0]).getAcceptedIssuers()));
        if (Files.isReadable(system)) {
            all.addAll(parse(Files.readAllBytes(system)));
        }
        return all;
    }

    private static List<Certificate> parse(byte[] pem) throws CertificateException {
        return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem)));
    }
}
