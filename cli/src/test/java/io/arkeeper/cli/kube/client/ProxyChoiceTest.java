package io.arkeeper.cli.kube.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ProxyChoiceTest {

    private static final String API = "https://api.prod.example:6443";

    private static Optional<String> chosen(String server, Map<String, String> environment) {
        return new ProxyChoice(environment)
                .to(URI.create(server), Optional.empty())
                .map(URI::toString);
    }

    @Test
    void theVariableOfTheScheme() {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "http://one:3128", "http_proxy", "two:3128");

        assertThat(chosen("https://api", environment)).contains("http://one:3128");
        assertThat(chosen("http://api", environment)).contains("http://two:3128");
        assertThat(chosen("https://127.0.0.1:6443", environment)).isEmpty();
        assertThat(chosen("https://localhost:6443", environment)).isEmpty();
    }

    @Test
    void namesThatNeedNoProxy() {
        for (String noProxy :
                List.of("*", "example", ".example", "*.example", "a, API.prod.example:6443", "prod.example")) {
            assertThat(chosen(API, Map.of("HTTPS_PROXY", "p:1", "no_proxy", noProxy)))
                    .as(noProxy)
                    .isEmpty();
        }
        for (String noProxy : List.of("", "rod.example", "api.prod.example:443", ".api.prod.example", "10.0.0.0/8")) {
            assertThat(chosen(API, Map.of("HTTPS_PROXY", "p:1", "no_proxy", noProxy)))
                    .as(noProxy)
                    .isPresent();
        }
    }

    @Test
    void addressesThatNeedNoProxy() {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "p:1", "NO_PROXY", "10.0.0.0/8,192.0.2.7,fd00::/8");

        assertThat(chosen("https://10.96.0.1", environment)).isEmpty();
        assertThat(chosen("https://192.0.2.7:6443", environment)).isEmpty();
        assertThat(chosen("https://[fd00::1]:6443", environment)).isEmpty();
        assertThat(chosen("https://192.0.2.8", environment)).isPresent();
    }

    @Test
    void theKubeconfigComesFirst() {
        ProxyChoice choice = new ProxyChoice(Map.of("HTTPS_PROXY", "p:1", "NO_PROXY", "*"));

        assertThat(choice.to(URI.create(API), Optional.of("socks5://own:1080")))
                .contains(URI.create("socks5://own:1080"));
        assertThatThrownBy(() -> choice.to(URI.create(API), Optional.of("ftp://own")))
                .hasMessageContaining("proxy-url in the kubeconfig is 'ftp://own', expected http, https or socks5");
    }
}
