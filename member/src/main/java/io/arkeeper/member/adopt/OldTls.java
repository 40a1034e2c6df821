package io.arkeeper.member.adopt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.adopt.OldCredentials;
import io.arkeeper.core.io.TlsSetup;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.util.PemReader;

/** TLS with the old ensemble's own key store and trust store. */
final class OldTls {
    private final SSLContext context;
    private final boolean checksNames;

    /** @throws InvalidSetting where a store cannot be read */
    OldTls(OldCredentials.Tls tls) {
        checksNames = tls.checksNames();
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
            keys.init(load(tls.keys(), true), tls.keys().password().toCharArray());
            context = TlsSetup.context(TlsSetup.trust(load(tls.trust(), false)), keys.getKeyManagers());
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new InvalidSetting(
                    "the old key store or trust store cannot be read (" + e.getMessage()
                            + "); expected JKS, PKCS12 or PEM and its password in ssl.quorum.keyStore and ssl.quorum.trustStore");
        }
    }

    private static KeyStore load(OldCredentials.Store store, boolean withKey)
            throws GeneralSecurityException, IOException {
        byte[] bytes = Base64.getDecoder().decode(store.base64());
        String text = new String(bytes, UTF_8);
        Optional<String> password = Optional.of(store.password()).filter(given -> !given.isEmpty());
        KeyStore loaded = KeyStore.getInstance("PKCS12"); // reads JKS too
        if (!text.contains("-----BEGIN ")) {
            loaded.load(new ByteArrayInputStream(bytes), store.password().toCharArray());
            return loaded;
        }
        loaded.load(null, null);
        List<X509Certificate> certificates = PemReader.readCertificateChain(text);
        if (withKey) {
            loaded.setKeyEntry(
                    "key",
                    PemReader.loadPrivateKey(text, password),
                    store.password().toCharArray(),
                    certificates.toArray(X509Certificate[]::new));
        } else {
            for (X509Certificate certificate : certificates) {
                loaded.setCertificateEntry("ca-" + loaded.size(), certificate);
            }
        }
        return loaded;
    }

    Socket handshake(Socket connected, String host) throws IOException {
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(connected, host, connected.getPort(), true);
        if (checksNames) {
            TlsSetup.checkingName(socket);
        }
        socket.startHandshake();
        return socket;
    }
}
