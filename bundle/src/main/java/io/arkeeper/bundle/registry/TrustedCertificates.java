package io.arkeeper.bundle.registry;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.io.ForwardingTrust;
import io.arkeeper.core.io.TlsSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The CAs that are trusted for a registry's certificate: those of Java, of the operating system, and of a given file.
 *
 * <p>TLS is set up at its first use, so that registries without it do not wait.
 */
public final class TrustedCertificates {

    private final List<X509Certificate> given;
    private final SystemCertificates system;
    private Optional<SSLContext> context = Optional.empty();
    private Optional<X509ExtendedTrustManager> manager = Optional.empty();

    private TrustedCertificates(List<X509Certificate> given, SystemCertificates system) {
        this.given = given;
        this.system = system;
    }

    /** @param extra PEM file with certificates to trust in addition */
    public static TrustedCertificates of(Optional<Path> extra, SystemCertificates system) {
        return new TrustedCertificates(extra.isPresent() ? read(extra.get()) : List.of(), system);
    }

    /** The TLS context that trusts these CAs. */
    public synchronized SSLContext context() {
        if (context.isEmpty()) {
            context = Optional.of(made());
        }
        return context.get();
    }

    private SSLContext made() {
        try {
            // Reading a hundred CAs takes a tenth of a second, so that waits until a certificate must be checked.
            return TlsSetup.context(new ForwardingTrust(this::manager));
        } catch (GeneralSecurityException e) {
            throw cannot(e);
        }
    }

    private synchronized X509ExtendedTrustManager manager() {
        try {
            if (manager.isEmpty()) {
                Set<X509Certificate> all = new LinkedHashSet<>(TlsSetup.authoritiesOfJdk());
                system.files().forEach(file -> all.addAll(readIfCertificates(file)));
                all.addAll(given);
                manager = Optional.of(TlsSetup.trust(all));
            }
            return manager.get();
        } catch (GeneralSecurityException | IOException e) {
            throw cannot(e);
        }
    }

    private static BundleFailure cannot(Exception e) {
        return BundleFailure.environment("this Java cannot set up TLS (%s)".formatted(e.getMessage()), e);
    }

    /** Ignores files without certificates, because the system's directories may contain any file. */
    private static List<X509Certificate> readIfCertificates(Path file) {
        try {
            return TlsSetup.certificates(Files.readAllBytes(file));
        } catch (CertificateException | IOException e) {
            return List.of();
        }
    }

    private static List<X509Certificate> read(Path file) {
        try {
            List<X509Certificate> certificates = TlsSetup.certificates(Files.readAllBytes(file));
            if (certificates.isEmpty()) {
                throw new CertificateException("no certificate in it");
            }
            return certificates;
        } catch (CertificateException e) {
            throw BundleFailure.badInput(
                    "%s is not a PEM file with certificates; give the CA of your registry".formatted(file), e);
        } catch (IOException e) {
            throw BundleFailure.badInput("%s cannot be read; check the path of the CA file".formatted(file), e);
        }
    }
}
