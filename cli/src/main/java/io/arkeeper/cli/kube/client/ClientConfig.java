package io.arkeeper.cli.kube.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.kube.client.LoginProgram.Credentials;
import io.arkeeper.cli.kube.client.LoginProgram.NoCredentials;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.json.Tree;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of the fabric8 client for a kubeconfig, so that it sends the same requests as kubectl.
 *
 * <p>fabric8 ignores {@code tokenFile}, impersonation, {@code tls-server-name} and most proxies, and mixes the standard
 * error of a login program with its answer. It knows fewer forms of keys, and uses up refresh tokens. This class reads
 * these itself.
 */
final class ClientConfig {

    private static final String LEGAL_IN_HEADER_NAMES = "!#$&'*+-.^_`|~"; // beside letters and digits; RFC 9110
    private static final List<String> READ_HERE = List.of(
            "proxy-url",
            "tls-server-name",
            "exec",
            "tokenFile",
            "certificate-authority",
            "certificate-authority-data",
            "client-certificate",
            "client-certificate-data",
            "client-key",
            "client-key-data");

    private final Tree cluster;
    private final Tree user;
    private final Config config;
    private final ClientTls tls;
    private final Map<String, String> headers = new HashMap<>();
    private final Optional<ApiRelay> relay;
    private Optional<RenewedToken> renewed = Optional.empty();

    /**
     * Logs in, if the kubeconfig names a login program.
     *
     * @throws NoCredentials if the program gave none
     */
    ClientConfig(Kubeconfig kubeconfig, Map<String, String> environment, Duration connectTimeout) throws NoCredentials {
        this.cluster = kubeconfig.cluster();
        this.user = kubeconfig.user();
        this.config = Config.fromKubeconfig(JsonText.of(withoutWhatIsReadHere(kubeconfig.withoutOidc(Map.of()))));
        URI server = server(kubeconfig);
        config.setConnectionTimeout(Math.toIntExact(connectTimeout.toMillis()));
        OidcLogin.of(kubeconfig).ifPresent(this::logIn);
        this.tls = new ClientTls(cluster, user, logIn(), environment);
        impersonate();
        this.relay = relay(server, environment, connectTimeout);
        config.setCustomHeaders(headers);
    }

    Config config() {
        return config;
    }

    ClientTls tls() {
        return tls;
    }

    /** The relay to the API server, if the kubeconfig, the environment or a name with several addresses needs one. */
    Optional<ApiRelay> relay() {
        return relay;
    }

    /** The login program's token, if it gave one. */
    Optional<RenewedToken> token() {
        return renewed;
    }

    /** Go accepts more names of hosts than the JDK. */
    private URI server(Kubeconfig kubeconfig) {
        try {
            return new URI(config.getMasterUrl()).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw new InvalidSetting(
                    "the server '%s' of context '%s' is not a URL that Java accepts (%s); write it as https://HOST:PORT, with an IP address or a name without '_'"
                            .formatted(kubeconfig.server(), kubeconfig.context(), e.getReason()));
        }
    }

    private void logIn(OidcLogin oidc) {
        oidc.token(OidcLogin.RENEWAL);
        config.setOauthTokenProvider(() -> oidc.token(OidcLogin.RENEWAL));
    }

    /** @return what the login program gave, if it ran */
    private Optional<Credentials> logIn() throws NoCredentials {
        Optional<Path> tokenFile = filled(user, "tokenFile").map(Path::of);
        if (tokenFile.isPresent()) {
            token(tokenFile.get());
            config.setOauthTokenProvider(() -> token(tokenFile.get()));
            return Optional.empty();
        }
        boolean hasOthers = List.of("token", "username", "client-certificate", "client-certificate-data").stream()
                .anyMatch(key -> filled(user, key).isPresent());
        Optional<Tree> exec = user.child("exec");
        if (exec.isEmpty() || hasOthers) {
            return Optional.empty();
        }
        LoginProgram program = new LoginProgram(exec.get(), cluster);
        Credentials first = program.run();
        if (first.token().isPresent()) {
            renewed = Optional.of(new RenewedToken(program, first));
            config.setOauthTokenProvider(renewed.get()::get);
        }
        return Optional.of(first);
    }

    /** Read again for each request, because the kubelet replaces a token before it expires. */
    private static String token(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new InvalidSetting(
                    "the kubeconfig's tokenFile %s cannot be read (%s); check the path and its permissions"
                            .formatted(file, e.getClass().getSimpleName()));
        }
    }

    private void impersonate() {
        filled(user, "as").ifPresent(name -> {
            config.setImpersonateUsername(name);
            config.setImpersonateGroups(user.texts("as-groups").toArray(String[]::new));
            Map<String, List<String>> extras = new LinkedHashMap<>();
            Tree given = user.tree("as-user-extra");
            given.keys().forEach(key -> extras.put(headerName(key), given.texts(key)));
            config.setImpersonateExtras(extras);
            filled(user, "as-uid").ifPresent(uid -> headers.put("Impersonate-Uid", uid));
        });
    }

    private static String headerName(String key) {
        StringBuilder name = new StringBuilder();
        for (byte each : key.getBytes(UTF_8)) {
            boolean isLegal = each > 0 && (Character.isLetterOrDigit(each) || LEGAL_IN_HEADER_NAMES.indexOf(each) >= 0);
            name.append(isLegal ? Character.toString(each) : "%%%02X".formatted(each));
        }
        return name.toString();
    }

    private Optional<ApiRelay> relay(URI server, Map<String, String> environment, Duration connectTimeout) {
        Optional<URI> proxy = new ProxyChoice(environment).to(server, filled(cluster, "proxy-url"));
        Optional<String> otherName = filled(cluster, "tls-server-name").map(name -> name.replaceFirst("[.]$", ""));
        if (proxy.isEmpty() && otherName.isEmpty() && !HostAddresses.areSeveral(server.getHost())) {
            return Optional.empty();
        }
        int port = server.getPort() > 0 ? server.getPort() : server.getScheme().equals("http") ? 80 : 443;
        try {
            ApiRelay started = new ApiRelay(
                    InetSocketAddress.createUnresolved(server.getHost().replaceAll("[\\[\\]]", ""), port),
                    proxy,
                    SSLUtils.sslContext(tls.keyManagers(), tls.trustManagers()).getSocketFactory(),
                    !config.isTrustCerts(),
                    connectTimeout);
            config.setHttpProxy(started.address());
            config.setHttpsProxy(started.address());
            headers.put("Proxy-Authorization", started.password());
            // the client asks for the certificate's name, the relay connects to the server's address
            otherName.ifPresent(name ->
                    config.setMasterUrl("%s://%s:%d%s".formatted(server.getScheme(), name, port, server.getRawPath())));
            return Optional.of(started);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Object withoutWhatIsReadHere(Object value) {
        return switch (value) {
            case Map<?, ?> map -> {
                Map<Object, Object> rest = new LinkedHashMap<>();
                map.forEach((key, each) -> {
                    if (each != null && !READ_HERE.contains(String.valueOf(key))) {
                        rest.put(key, withoutWhatIsReadHere(each));
                    }
                });
                yield rest;
            }
            case List<?> list ->
                list.stream().map(ClientConfig::withoutWhatIsReadHere).toList();
            default -> value;
        };
    }

    static Optional<String> filled(Tree tree, String key) {
        return tree.text(key).filter(text -> !text.isBlank());
    }
}
