package io.arkeeper.member.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.io.TlsSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;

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
        List<X509Certificate> trusted =
                given.isEmpty() ? publicAuthorities() : TlsSetup.certificates(given.getBytes(UTF_8));
        if (trusted.isEmpty()) {
            throw new CertificateException("no certificate");
        }
        return TlsSetup.context(TlsSetup.trust(trusted));
    }

    private List<X509Certificate> publicAuthorities() throws IOException, GeneralSecurityException {
        List<X509Certificate> all = new ArrayList<>(TlsSetup.authoritiesOfJdk());
        if (Files.isReadable(system)) {
            all.addAll(TlsSetup.certificates(Files.readAllBytes(system)));
        }
        return all;
    }
}
