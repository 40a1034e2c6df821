package io.arkeeper.cli.kube.change;

import io.arkeeper.cli.kube.release.RenderedManifest;
import java.util.List;

/** Finds the client port that an upgrade removes from the Services, because TLS is turned on or off. */
final class ClosedClientPorts {

    private static final String PLAINTEXT = "client";
    private static final String TLS = "secure-client";

    private ClosedClientPorts() {}

    /** Which clients are cut off, and how to move them first. */
    static List<String> warnings(RenderedManifest before, RenderedManifest after) {
        if (offers(before, PLAINTEXT) && !offers(after, PLAINTEXT)) {
            return List.of("this closes clientPort and cuts off every client that connects without TLS;"
                    + " until all clients use TLS, keep it open with --set tls.plaintextClients=true");
        }
        if (offers(before, TLS) && !offers(after, TLS)) {
            return List.of(
                    "this closes secureClientPort and cuts off every client that connects with TLS;"
                            + " until all clients use clientPort, open both with --set tls.enabled=true,tls.plaintextClients=true");
        }
        return List.of();
    }

    private static boolean offers(RenderedManifest manifest, String containerPort) {
        return manifest.ofKind("Service").stream()
                .flatMap(service -> service.tree("spec").trees("ports").stream())
                .flatMap(port -> port.scalar("targetPort").stream())
                .anyMatch(containerPort::equals);
    }
}
