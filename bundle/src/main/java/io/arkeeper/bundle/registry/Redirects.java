package io.arkeeper.bundle.registry;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.Printable;
import java.io.IOException;
import java.net.URI;
import java.util.Set;

/**
 * Follows a registry's redirects for all HTTP methods.
 *
 * <p>Method and body stay the same. After 301 and 302, RFC 9110 allows a client to change POST to GET, which would not
 * start an upload; only 303 requires GET.
 */
final class Redirects {

    private static final Set<Integer> STATUSES = Set.of(301, 302, 303, 307, 308);
    private static final int MOST = 10; // the limit of Go's client, which docker, podman and containerd use

    private final RegistryAddress registry;

    Redirects(RegistryAddress registry) {
        this.registry = registry;
    }

    /** Sends one request without following redirects. */
    @FunctionalInterface
    interface Sender {
        RegistryAnswer send(Call call) throws IOException, InterruptedException;
    }

    /** The first response that is not a redirect. */
    RegistryAnswer follow(Call call, Sender sender) throws IOException, InterruptedException {
        Call next = call;
        for (int hops = 0; hops <= MOST; hops++) {
            RegistryAnswer answer = sender.send(next);
            if (!STATUSES.contains(answer.status())) {
                return answer;
            }
            URI location = location(answer);
            requireAsSafe(call, location);
            boolean isRead = next.method().equals("GET") || next.method().equals("HEAD");
            next = answer.status() == 303 && !isRead ? Call.of("GET", location) : next.at(location);
        }
        throw BundleFailure.registry(
                "registry %s redirected %s %s more than %d times, at last to %s; correct its redirects, or give the address they should lead to"
                        .formatted(registry.host(), call.method(), call.uri().getPath(), MOST, place(next.uri())));
    }

    /** From a registry with TLS, only content that is verified by its digest may come without TLS. */
    private void requireAsSafe(Call call, URI location) {
        boolean isCompared = call.body().isEmpty() && call.uri().getPath().contains("sha256:");
        if ("http".equals(location.getScheme()) && !registry.plain() && !isCompared) {
            throw BundleFailure.registry(
                    "registry %s redirects %s %s to %s, expected https; correct its redirects, or give --plain-http to allow it"
                            .formatted(
                                    registry.host(), call.method(), call.uri().getPath(), place(location)));
        }
    }

    /** Without the query, which may contain a signature. */
    private static String place(URI uri) {
        return "%s://%s%s".formatted(uri.getScheme(), Endpoint.authority(uri), uri.getPath());
    }

    /** The URL in the response's Location header. */
    URI location(RegistryAnswer answer) {
        String text = answer.header("Location").orElse("");
        try {
            URI location = answer.uri().resolve(text);
            boolean sameHost = registry.base().getHost().equalsIgnoreCase(location.getHost());
            if (!text.isEmpty() && location.getHost() != null) {
                // Behind a TLS-terminating proxy, registries use http in their own URLs; https is kept.
                return sameHost && !registry.plain() && "http".equals(location.getScheme())
                        ? URI.create(registry.base().resolve("/")
                                + location.toString().replaceFirst("^http://[^/]*/", ""))
                        : location;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw BundleFailure.registry("registry %s sent the Location '%s', expected a URL"
                .formatted(registry.host(), Printable.withSpaces(text)));
    }
}
