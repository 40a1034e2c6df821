package io.arkeeper.systemtest.kube.kubeconfig;

import static io.arkeeper.systemtest.kube.kubeconfig.KubeconfigRow.row;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.ServiceAccountLogin;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestProxy;
import io.arkeeper.testing.Tool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.GZIPOutputStream;
import javax.net.ServerSocketFactory;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Where kubectl gets through, the bundle's command does, or it refuses by name and changes nothing.
 *
 * <p>Each row uninstalls an empty release of its own: the command's client reads Helm's record, and Helm's library
 * deletes it. The rows follow client-go's {@code clientcmd}, {@code transport} and {@code plugin/pkg/client/auth}, and
 * Go's {@code crypto/x509} and {@code crypto/tls}.
 */
@Tag("cluster")
final class KubeconfigsIT {

    private static final String EXPIRED = RotatingProvider.tokenUntil(Instant.EPOCH);
    private static final String UNTRUSTED = "is not signed by a trusted CA; name its CA";
    private static final int SIDE_BY_SIDE = 3;

    @TempDir
    private Path folder;

    private final TestAuthority other = new TestAuthority("other");
    private Namespace namespace;
    private ServiceAccountLogin login;
    private String arkeeper;
    private String kubectl;
    private String authority;
    private String server;
    private String trust;
    private String cluster;
    private String token;

    @Test
    void whereKubectlGetsThrough_theCommandDoesWithHelmsPart_orRefusesByName() throws Exception {
        Cluster real = Cluster.require();
        arkeeper = Cluster.variable("ARKEEPER_TEST_COMMAND").orElseGet(this::unpackedCommand);
        try (Namespace created = real.namespace("kubeconfigs")) {
            logIn(created);
            URI address = URI.create(login.server());
            InetSocketAddress api =
                    new InetSocketAddress(address.getHost(), address.getPort() < 0 ? 443 : address.getPort());
            try (RotatingProvider provider = new RotatingProvider(login.token());
                    TestProxy http = TestProxy.http(ServerSocketFactory.getDefault(), api);
                    TestProxy https = TestProxy.http(
                            other.context(other.issue("127.0.0.1")).getServerSocketFactory(), api);
                    TestProxy socks = TestProxy.socks5(api)) {
                List<KubeconfigRow> rows = new ArrayList<>(sourcesOfTrust());
                rows.addAll(formsOfKeys());
                rows.addAll(logins(provider));
                rows.addAll(contexts());
                rows.addAll(proxies(http, https, socks));
                check(rows);
            }
        }
    }

    /** The checkout's command will not do, because its Java has CAs of its own. */
    private String unpackedCommand() {
        String bundle = Cluster.variable("ARKEEPER_TEST_BUNDLE")
                .orElseThrow(() -> Cluster.skip("set ARKEEPER_TEST_BUNDLE to a bundle"));
        return folder.resolve(Tool.of("sh", "-ec", "tar -xf \"$0\" get-cli.sh; sh get-cli.sh \"$0\"", bundle)
                        .in(folder)
                        .ok()
                        .strip())
                .toString();
    }

    private void logIn(Namespace created) throws IOException {
        namespace = created;
        kubectl = Tool.of("sh", "-c", "command -v kubectl").ok().strip();
        String name = namespace.name();
        namespace.kubectl("create", "serviceaccount", "admin");
        namespace.kubectl("create", "serviceaccount", "deputy");
        namespace.kubectl(
                "create",
                "rolebinding",
                "admin",
                "--clusterrole=admin",
                "--serviceaccount=" + name + ":admin",
                "--user=" + name);
        namespace.kubectl("create", "role", "deputy", "--verb=impersonate", "--resource=serviceaccounts");
        namespace.kubectl("create", "rolebinding", "deputy", "--role=deputy", "--serviceaccount=" + name + ":deputy");
        login = ServiceAccountLogin.of(namespace, "admin");
        authority = new String(Base64.getDecoder().decode(login.authority()), UTF_8);
        server = "server: '%s'".formatted(login.server());
        trust = ", certificate-authority-data: " + login.authority();
        cluster = server + trust;
        token = "token: " + login.token();
    }

    private List<KubeconfigRow> sourcesOfTrust() throws IOException {
        Path own = write("own/ca.pem", authority);
        Path list = write("list/ca-certificates.crt", other.certificate() + authority);
        String damaged = TestAuthority.pem("CERTIFICATE", new byte[] {1, 2, 3});
        Path mixed = write("mixed.pem", "# 根证书\n" + other.issue("a").key() + damaged + other.certificate() + authority);
        Path others = write("others.pem", other.certificate());
        return List.of(
                row("the machine's list", server, token).withMachineCas(list.getParent()),
                row("the machine's folder, beside SSL_CERT_FILE", server, token)
                        .withMachineCas(own.getParent())
                        .with("SSL_CERT_FILE", others),
                row("SSL_CERT_FILE", server, token).with("SSL_CERT_FILE", mixed),
                row("SSL_CERT_DIR", server, token).with("SSL_CERT_DIR", folder.resolve("none") + ":" + own.getParent()),
                row(
                        "a CA among other blocks, in a relative file",
                        server + ", certificate-authority: ../../mixed.pem",
                        token),
                row("no check", server + ", insecure-skip-tls-verify: true", token),
                row("no check, as Ansible writes it", server + ", insecure-skip-tls-verify: True", token),
                row("tls-server-name with a dot", cluster + ", tls-server-name: kubernetes.default.", token),
                row("tls-server-name", cluster + ", tls-server-name: kubernetes.default", token),
                row("a name that the certificate lacks", cluster + ", tls-server-name: other.test", token)
                        .refusedByBoth("other.test"),
                row("a machine without CAs", server, token)
                        .withMachineCas(Files.createDirectory(folder.resolve("empty")))
                        .refusedByBoth(UNTRUSTED),
                row("the cluster's CA replaces the machine's", server + ", certificate-authority: " + others, token)
                        .with("SSL_CERT_FILE", own)
                        .refusedByBoth(UNTRUSTED));
    }

    private List<KubeconfigRow> formsOfKeys() throws IOException {
        ClientCertificates certificates = new ClientCertificates(namespace, folder);
        certificates.make("ec", "ecparam -genkey -name prime256v1");
        certificates.make("rsa", "genrsa -traditional 2048");
        certificates.make("ed", "genpkey -algorithm ed25519");
        String pkcs8 = Tool.of("openssl", "pkey", "-in", "ec.key").in(folder).ok();
        Path all = write("all.pem", read("ec.crt") + other.certificate() + pkcs8);
        String files = "client-certificate: ../../%1$s.crt, client-key: ../../%1$s.key";
        return List.of(
                row("a key after EC PARAMETERS", cluster, files.formatted("ec")),
                row("Ed25519", cluster, files.formatted("ed")),
                row(
                        "PKCS #1 with CRLF, as data",
                        cluster,
                        "client-certificate-data: %s, client-key-data: %s"
                                .formatted(
                                        base64(read("rsa.crt")),
                                        base64(read("rsa.key").replace("\n", "\r\n")))),
                row(
                        "PKCS #8 in one file with certificates",
                        cluster,
                        "client-certificate: %1$s, client-key: %1$s".formatted(all)),
                row(
                                "two keys in one file",
                                cluster,
                                "client-certificate: ../../ec.crt, client-key: "
                                        + write("two.key", pkcs8 + read("rsa.key")))
                        .refusedByTheCommand("two.key holds 2 private keys"));
    }

    private List<KubeconfigRow> logins(RotatingProvider provider) throws IOException {
        String deputy = ServiceAccountLogin.of(namespace, "deputy").token();
        Path noKubectl = Files.createDirectory(folder.resolve("bin"));
        for (String program : List.of("dirname", "readlink")) {
            Files.createSymbolicLink(noKubectl.resolve(program), Path.of("/usr/bin", program));
        }
        return List.of(
                row(
                        "tokenFile before token",
                        cluster,
                        "token: old, tokenFile: " + write("token", login.token() + "\n")),
                row(
                        "impersonation",
                        cluster,
                        "token: %s, as: 'system:serviceaccount:%s:admin'".formatted(deputy, namespace.name())),
                row(
                        "a program's token",
                        cluster,
                        program("v1", Map.of("token", login.token()), "interactiveMode: IfAvailable")),
                row(
                        "a program's certificate",
                        cluster,
                        program(
                                "v1beta1",
                                Map.of("clientCertificateData", read("ec.crt"), "clientKeyData", read("ec.key")),
                                "env: null")),
                row(
                        "a token before a program",
                        cluster,
                        token + ", exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: 'false'}"),
                row("OIDC with a valid token", cluster, provider.user(login.token())),
                row("OIDC with an expired token", cluster, provider.user(EXPIRED)),
                row("OIDC with a used refresh token", cluster, provider.user(EXPIRED))
                        .replacing("refresh-token: ", "refresh-token: used-")
                        .refusedByBoth("log in again"),
                row("OIDC without kubectl", cluster, provider.user(EXPIRED))
                        .with("PATH", noKubectl)
                        .refusedByTheCommand("put kubectl on the PATH"));
    }

    private String program(String version, Map<String, String> status, String fields) throws IOException {
        String api = "client.authentication.k8s.io/" + version;
        Path answer = write(
                version + ".json",
                JSON.std.asString(Map.of("apiVersion", api, "kind", "ExecCredential", "status", status)));
        return "exec: {apiVersion: %s, command: cat, args: [%s], %s}".formatted(api, answer, fields);
    }

    private List<KubeconfigRow> contexts() throws IOException {
        Path first =
                write("first.yaml", "users: [{name: u, user: {tokenFile: token}}]\nclusters: null\npreferences: {}\n");
        Path second = write("second/config", row("", cluster, "token: hidden").kubeconfig());
        return List.of(
                row("a deleted current context", cluster, token)
                        .replacing("current-context: good", "current-context: deleted")
                        .withOptions("--context", "good"),
                row("--kubeconfig, beside a damaged default", "[", "")
                        .withOptions(
                                "--kubeconfig",
                                write("given.yaml", row("", cluster, token).kubeconfig())
                                        .toString()),
                row("several files", "", "")
                        .with("KUBECONFIG", folder.resolve("missing") + ":" + first + "::" + second),
                row("Helm's variables", cluster, token)
                        .with("HELM_KUBECONTEXT", "other")
                        .with("HELM_DRIVER", "configmap"));
    }

    private List<KubeconfigRow> proxies(TestProxy http, TestProxy https, TestProxy socks) {
        String hidden = "server: 'https://kubernetes.default.svc'"; // only the proxies know this name
        String bothCas = ", certificate-authority-data: " + base64(authority + other.certificate());
        return List.of(
                row(
                        "proxy-url with a password",
                        hidden + trust + ", proxy-url: 'http://jane:pw@%s'".formatted(http.address()),
                        token),
                row(
                        "proxy-url with TLS",
                        hidden + bothCas + ", proxy-url: 'https://%s'".formatted(https.address()),
                        token),
                row("SOCKS", hidden + trust + ", proxy-url: 'socks5://%s'".formatted(socks.address()), token),
                row("HTTPS_PROXY", hidden + trust, token).with("HTTPS_PROXY", http.address()),
                // The SOCKS proxy would not understand HTTP.
                row("NO_PROXY", cluster, token)
                        .with("https_proxy", socks.address())
                        .with(
                                "no_proxy",
                                "a_b.test, *.test," + URI.create(login.server()).getHost()),
                row(
                                "a name with an underscore",
                                "server: 'https://k8s_api.test', tls-server-name: kubernetes" + trust,
                                token)
                        .with("HTTPS_PROXY", http.address())
                        .refusedByTheCommand("with an IP address or a name without '_'"));
    }

    private void check(List<KubeconfigRow> rows) throws Exception {
        StringBuilder releases = new StringBuilder();
        for (int number = 0; number < rows.size(); number++) {
            releases.append(emptyRelease("row" + number));
        }
        namespace.cluster().apply(namespace.name(), releases.toString());
        List<Future<Outcome>> outcomes = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE)) {
            for (KubeconfigRow row : rows) {
                String release = "row" + outcomes.size();
                outcomes.add(threads.submit(() -> run(row, release)));
            }
        }
        List<String> left = List.of(
                namespace.field("secrets", ".items[*].metadata.labels.name").split(" ", -1));
        SoftAssertions all = new SoftAssertions();
        for (Future<Outcome> each : outcomes) {
            Outcome outcome = each.get();
            KubeconfigRow row = outcome.row();
            boolean isRefused = row.refusal().isPresent();
            all.assertThat(outcome.command().output())
                    .as(row.name())
                    .contains(row.refusal().orElse("was removed"));
            all.assertThat(outcome.command().exitCode() != 0)
                    .as("%s: fails", row.name())
                    .isEqualTo(isRefused);
            all.assertThat(left.contains(outcome.release()))
                    .as("%s: the release stays", row.name())
                    .isEqualTo(isRefused);
            all.assertThat(outcome.kubectl().exitCode() == 0)
                    .as(
                            "%s: kubectl gets through (%s)",
                            row.name(), outcome.kubectl().output().strip())
                    .isEqualTo(row.kubectlGetsThrough());
        }
        all.assertAll();
    }

    private record Outcome(KubeconfigRow row, String release, Tool.Result command, Tool.Result kubectl) {}

    /** kubectl comes second and with an expired id token, so it needs the refresh token that the command has left. */
    private Outcome run(KubeconfigRow row, String release) throws IOException {
        Path file = write(release + "/.kube/config", row.kubeconfig());
        Path home = folder.resolve(release);
        Tool.Result command = row.run(home, List.of(arkeeper, "uninstall", release, "-n", namespace.name()));
        Files.writeString(file, Files.readString(file).replaceAll("id-token: [^,\n]*", "id-token: " + EXPIRED));
        String secrets = "/api/v1/namespaces/%s/secrets/?labelSelector=none".formatted(namespace.name());
        return new Outcome(row, release, command, row.run(home, List.of(kubectl, "get", "--raw", secrets)));
    }

    private String emptyRelease(String name) throws IOException {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(record)) {
            gzip.write("""
                    {"name": "%s", "namespace": "%s", "version": 1, "info": {"status": "deployed"},
                     "chart": {"metadata": {"name": "zookeeper", "version": "0.5.0"}}}
                    """.formatted(name, namespace.name()).getBytes(UTF_8));
        }
        return """
                ---
                apiVersion: v1
                kind: Secret
                type: helm.sh/release.v1
                metadata: {name: sh.helm.release.v1.%1$s.v1, labels: {owner: helm, name: %1$s, status: deployed, version: "1"}}
                data: {release: %2$s}
                """.formatted(name, base64(Base64.getEncoder().encodeToString(record.toByteArray())));
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private String read(String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
