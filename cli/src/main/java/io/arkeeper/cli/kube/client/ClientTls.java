package io.arkeeper.cli.kube.client;

import static io.arkeeper.cli.kube.client.ClientConfig.filled;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.arkeeper.bundle.registry.SystemCertificates;
import io.arkeeper.cli.kube.client.LoginProgram.Credentials;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.io.ForwardingTrust;
import io.arkeeper.core.io.TlsSetup;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.tls.PemBlock;
import io.arkeeper.core.tls.PrivateKeyReader;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The CAs and the client certificate of a kubeconfig, by the rules of Go's {@code crypto/tls}: the cluster's own CAs or
 * else the machine's, and of each PEM file only the blocks that are needed.
 */
final class ClientTls {

    // Go reads these beside the machine's list; see crypto/x509/root_linux.go.
    private static final String USUAL_FOLDERS = "/etc/ssl/certs:/etc/pki/tls/certs";
    private static final String FOLDERS = "SSL_CERT_DIR";

    private final Map<String, String> environment;
    private final TrustManager trust;
    private final Optional<KeyManager> key;
    private Optional<X509ExtendedTrustManager> ofMachine = Optional.empty();

    /** @param source where the text is from, for messages */
    private record Pem(String source, String text) {

        List<X509Certificate> certificates() {
            List<X509Certificate> found = parsed(PemBlock.read(text));
            if (found.isEmpty()) {
                throw new InvalidSetting("%s holds no certificate in PEM; correct it".formatted(source));
            }
            return found;
        }
    }

    /**
     * @param login what the login program gave, if it ran
     * @throws InvalidSetting if a certificate or the key cannot be used
     */
    ClientTls(Tree cluster, Tree user, Optional<Credentials> login, Map<String, String> environment) {
        this.environment = environment;
        this.trust = trust(cluster);
        this.key = login.flatMap(ClientTls::key).or(() -> key(user));
    }

    TrustManager[] trustManagers() {
        return new TrustManager[] {trust};
    }

    KeyManager[] keyManagers() {
        return key.stream().toArray(KeyManager[]::new);
    }

    private TrustManager trust(Tree cluster) {
        try {
            if (cluster.isTrue("insecure-skip-tls-verify")) {
                return SSLUtils.trustManagers(null, null, true, null, null)[0];
            }
            Optional<Pem> own = pem(cluster, "certificate-authority");
            return own.isPresent() ? TlsSetup.trust(own.get().certificates()) : new ForwardingTrust(this::ofMachine);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Read at the first handshake, because there are more than a hundred. */
    private synchronized X509ExtendedTrustManager ofMachine() {
        if (ofMachine.isEmpty()) {
            Map<String, String> variables = new HashMap<>(environment);
            variables.merge(FOLDERS, USUAL_FOLDERS, (given, usual) -> given.isEmpty() ? usual : given);
            Set<PemBlock> blocks = new LinkedHashSet<>();
            for (Path file : SystemCertificates.ofThisMachine(variables).files()) {
                try {
                    blocks.addAll(PemBlock.read(Files.readString(file, ISO_8859_1)));
                } catch (IOException e) {
                    // Go skips such a file too.
                }
            }
            try {
                ofMachine = Optional.of(TlsSetup.trust(parsed(List.copyOf(blocks))));
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException(e);
            }
        }
        return ofMachine.get();
    }

    private static List<X509Certificate> parsed(List<PemBlock> blocks) {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemBlock block : blocks) {
            try {
                if (block.label().equals("CERTIFICATE")) {
                    certificates.addAll(TlsSetup.certificates(block.bytes()));
                }
            } catch (CertificateException | IllegalArgumentException e) {
                // Go skips a damaged certificate too.
            }
        }
        return certificates;
    }

    private static Optional<KeyManager> key(Credentials login) {
        return login.certificate()
                .flatMap(certificate -> login.key()
                        .map(key -> key(
                                new Pem("the login program's clientCertificateData", certificate),
                                new Pem("the login program's clientKeyData", key))));
    }

    private static Optional<KeyManager> key(Tree user) {
        return pem(user, "client-certificate")
                .flatMap(certificate -> pem(user, "client-key").map(key -> key(certificate, key)));
    }

    private static KeyManager key(Pem certificate, Pem key) {
        return new ClientKey(PrivateKeyReader.read(key.source(), key.text()), certificate.certificates());
    }

    /** The content of {@code FIELD-data}, or else of the file that {@code FIELD} names. */
    private static Optional<Pem> pem(Tree section, String field) {
        return filled(section, field + "-data")
                .map(data -> decoded("the kubeconfig's %s-data".formatted(field), data))
                .or(() -> filled(section, field)
                        .map(file -> read("the kubeconfig's %s %s".formatted(field, file), Path.of(file))));
    }

    private static Pem decoded(String source, String base64) {
        try {
            return new Pem(source, new String(Base64.getMimeDecoder().decode(base64), ISO_8859_1));
        } catch (IllegalArgumentException e) {
            throw new InvalidSetting("%s is not base64; correct it".formatted(source));
        }
    }

    private static Pem read(String source, Path file) {
        try {
            return new Pem(source, Files.readString(file, ISO_8859_1));
        } catch (IOException e) {
            throw new InvalidSetting("%s cannot be read (%s); check the path and its permissions"
                    .formatted(source, e.getClass().getSimpleName()));
        }
    }
}
