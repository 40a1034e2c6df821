package io.arkeeper.member.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.io.TlsSetup;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/**
 * Kubernetes' API, with the pod's service account.
 *
 * <p>Token and certificate are read for each request, because Kubernetes renews both in place. While the certificate
 * stays the same, connections and TLS sessions are used again.
 */
public final class ApiServer {

    private static final String MOUNTED = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int LARGEST_OBJECT = 1 << 20; // bytes; the API's own limit is 1.5 MiB for any object

    private final Optional<URI> address;
    private final Path serviceAccount;
    private volatile Trust trust = new Trust("", null);

    /** The socket factory for CA certificates in PEM. */
    private record Trust(String authorities, SSLSocketFactory sockets) {}

    /**
     * @param address where the API answers; empty outside a cluster
     * @param serviceAccount the directory with {@code token} and {@code ca.crt}
     */
    ApiServer(Optional<URI> address, Path serviceAccount) {
        this.address = address;
        this.serviceAccount = serviceAccount;
    }

    /**
     * The API server that a pod is told of.
     *
     * @param environment of the process, in which Kubernetes names the API's address. Outside a pod, {@code
     *     KUBERNETES_SERVICE_ACCOUNT} names the directory of the service account
     */
    public static ApiServer of(Map<String, String> environment) {
        Optional<URI> address = Optional.ofNullable(environment.get("KUBERNETES_SERVICE_HOST"))
                .map(host -> URI.create("https://%s:%s"
                        .formatted(
                                host.contains(":") ? "[" + host + "]" : host,
                                environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443"))));
        return new ApiServer(address, Path.of(environment.getOrDefault("KUBERNETES_SERVICE_ACCOUNT", MOUNTED)));
    }

    /** @param body empty if the status is an error */
    record Reply(int status, String body) {}

    /** Why there is no reply. */
    static final class Silence extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean passing;

        private Silence(String reason, boolean passing) {
            super(reason);
            this.passing = passing;
        }

        /** Whether asking again may help. */
        boolean isPassing() {
            return passing;
        }
    }

    Reply get(String path) throws Silence {
        return ask("GET", path, Optional.empty());
    }

    Reply post(String path, String json) throws Silence {
        return ask("POST", path, Optional.of(json));
    }

    /** A strategic merge patch, on a connection of its own: {@link HttpURLConnection} refuses this method. */
    Reply patch(String path, String json) throws Silence {
        URI uri = uri(path);
        byte[] body = json.getBytes(UTF_8);
        try (Socket socket = new Socket(Proxy.NO_PROXY);
                DefaultBHttpClientConnection connection = new DefaultBHttpClientConnection(Http1Config.DEFAULT)) {
            ClassicHttpRequest request = new BasicClassicHttpRequest("PATCH", uri.getRawPath());
            request.setHeader("Host", uri.getRawAuthority());
            request.setHeader("Authorization", "Bearer " + token());
            request.setHeader("Accept", "application/json");
            request.setHeader("Content-Type", "application/strategic-merge-patch+json");
            request.setHeader("Content-Length", body.length);
            request.setEntity(new ByteArrayEntity(body, null));
            connection.bind(connect(socket, uri));
            connection.sendRequestHeader(request);
            connection.sendRequestEntity(request);
            connection.flush();
            ClassicHttpResponse response = connection.receiveResponseHeader();
            connection.receiveResponseEntity(response);
            return new Reply(
                    response.getCode(),
                    response.getCode() / 100 == 2 && response.getEntity() != null
                            ? new String(response.getEntity().getContent().readNBytes(LARGEST_OBJECT), UTF_8)
                            : "");
        } catch (IOException | GeneralSecurityException | HttpException e) {
            throw new Silence("Kubernetes' API does not answer: " + e, true);
        }
    }

    private Socket connect(Socket socket, URI uri) throws IOException, GeneralSecurityException {
        socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        if (!uri.getScheme().equals("https")) {
            return socket;
        }
        SSLSocket secure = (SSLSocket) sockets(Files.readString(serviceAccount.resolve("ca.crt")))
                .createSocket(socket, uri.getHost(), uri.getPort(), true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        return secure;
    }

    private URI uri(String path) throws Silence {
        return address.orElseThrow(() -> new Silence("this process runs in no Kubernetes pod", false))
                .resolve(path);
    }

    private String token() throws Silence, IOException {
        Path token = serviceAccount.resolve("token");
        if (!Files.exists(token)) {
            throw new Silence("no service account token is mounted", false);
        }
        return Files.readString(token).strip();
    }

    /** Takes a few seconds at most. */
    private Reply ask(String method, String path, Optional<String> json) throws Silence {
        try {
            HttpURLConnection connection = open(uri(path), token());
            connection.setRequestMethod(method);
            if (json.isPresent()) {
                connection.setDoOutput(true);
                connection.setRequestProperty("Content-Type", "application/json");
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(json.get().getBytes(UTF_8));
                }
            }
            return reply(connection);
        } catch (IOException | GeneralSecurityException e) {
            throw new Silence("Kubernetes' API does not answer: " + e, true);
        }
    }

    private HttpURLConnection open(URI uri, String token) throws IOException, GeneralSecurityException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setUseCaches(false);
        connection.setRequestProperty("Authorization", "Bearer " + token);
        connection.setRequestProperty("Accept", "application/json");
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(sockets(Files.readString(serviceAccount.resolve("ca.crt"))));
        }
        return connection;
    }

    private SSLSocketFactory sockets(String authorities) throws IOException, GeneralSecurityException {
        Trust known = trust;
        if (!known.authorities().equals(authorities)) {
            known = new Trust(
                    authorities,
                    TlsSetup.context(TlsSetup.trust(TlsSetup.certificates(authorities.getBytes(US_ASCII))))
                            .getSocketFactory());
            trust = known;
        }
        return known.sockets();
    }

    private static Reply reply(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        if (status / 100 != 2) {
            readToItsEnd(connection.getErrorStream());
            return new Reply(status, "");
        }
        try (InputStream in = connection.getInputStream()) {
            return new Reply(status, new String(in.readNBytes(LARGEST_OBJECT), UTF_8));
        }
    }

    /** Only then is the connection used again; otherwise it stays open until it is garbage-collected. */
    private static void readToItsEnd(InputStream refusal) throws IOException {
        if (refusal != null) {
            try (refusal) {
                refusal.readNBytes(LARGEST_OBJECT);
            }
        }
    }
}
