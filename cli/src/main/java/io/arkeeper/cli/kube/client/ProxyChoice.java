package io.arkeeper.cli.kube.client;

import io.arkeeper.core.InvalidSetting;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The proxy for an API server: the kubeconfig's, otherwise the environment's by the rules of Go's {@code net/http},
 * which kubectl and Helm use.
 */
final class ProxyChoice {

    private static final List<String> SCHEMES = List.of("http", "https", "socks5", "socks5h");

    private final Map<String, String> environment;

    ProxyChoice(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Chooses the proxy.
     *
     * @param own the cluster's {@code proxy-url}, to which {@code NO_PROXY} does not apply
     * @throws InvalidSetting if {@code own} is not the address of a proxy
     */
    Optional<URI> to(URI server, Optional<String> own) {
        if (own.isPresent()) {
            return Optional.of(parse(own.get())
                    .orElseThrow(() -> new InvalidSetting(
                            "proxy-url in the kubeconfig",
                            "'" + own.get() + "'",
                            "http, https or socks5",
                            "correct it")));
        }
        String scheme = server.getScheme().toUpperCase(Locale.ROOT);
        return isExempt(server)
                ? Optional.empty()
                : variable(scheme + "_PROXY").flatMap(text -> parse(text).or(() -> parse("http://" + text)));
    }

    private static Optional<URI> parse(String text) {
        try {
            URI uri = URI.create(text.strip());
            return uri.getHost() != null && SCHEMES.contains(uri.getScheme()) ? Optional.of(uri) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Optional<String> variable(String name) {
        return Stream.of(name, name.toLowerCase(Locale.ROOT))
                .map(environment::get)
                .filter(value -> value != null && !value.isBlank())
                .findFirst();
    }

    private boolean isExempt(URI server) {
        String host = server.getHost().toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        Optional<InetAddress> address = address(host);
        if (host.equals("localhost")
                || address.filter(InetAddress::isLoopbackAddress).isPresent()) {
            return true;
        }
        return Stream.of(variable("NO_PROXY").orElse("").split(","))
                .map(entry -> entry.strip().toLowerCase(Locale.ROOT))
                .filter(entry -> !entry.isEmpty())
                .anyMatch(entry -> matches(entry, host, port(server), address));
    }

    private static boolean matches(String entry, String host, int port, Optional<InetAddress> address) {
        if (entry.equals("*")) {
            return true;
        }
        if (entry.contains("/")) {
            return address.filter(known -> isWithin(known, entry)).isPresent();
        }
        String name = entry;
        int colon = entry.lastIndexOf(':');
        if (colon >= 0 && (entry.indexOf(':') == colon || entry.startsWith("["))) {
            String wanted = entry.substring(colon + 1);
            if (!entry.endsWith("]")) {
                if (!wanted.equals(Integer.toString(port))) {
                    return false;
                }
                name = entry.substring(0, colon);
            }
        }
        name = name.replaceAll("[\\[\\]]", "");
        Optional<InetAddress> listed = address(name);
        if (listed.isPresent()) {
            return listed.equals(address);
        }
        String domain = name.startsWith("*.") ? name.substring(1) : name;
        return domain.startsWith(".") ? host.endsWith(domain) : host.equals(domain) || host.endsWith("." + domain);
    }

    private static boolean isWithin(InetAddress address, String block) {
        String[] parts = block.split("/", 2);
        Optional<InetAddress> network = address(parts[0]);
        if (network.isEmpty() || !parts[1].matches("[0-9]{1,3}")) {
            return false;
        }
        byte[] one = address.getAddress();
        byte[] other = network.get().getAddress();
        int rest = one.length * Byte.SIZE - Integer.parseInt(parts[1]);
        return one.length == other.length
                && rest >= 0
                && new BigInteger(1, one).shiftRight(rest).equals(new BigInteger(1, other).shiftRight(rest));
    }

    private static int port(URI server) {
        return server.getPort() > 0 ? server.getPort() : server.getScheme().equals("http") ? 80 : 443;
    }

    /** An address that is written as one; no name is looked up. */
    private static Optional<InetAddress> address(String host) {
        if (!host.matches("([0-9]+[.]){3}[0-9]+|.*:.*")) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
