package io.arkeeper.systemtest.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.local.PodNetwork;
import io.arkeeper.cli.local.Subnet;
import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.cli.local.release.RenderedRelease;
import io.arkeeper.member.server.process.PodCpus;
import io.arkeeper.testing.Checkout;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A release {@code zk} of the chart, as it is rendered for members on this machine.
 *
 * @param values documents with values; later ones take precedence
 * @param secrets the entries of the Secrets that the values refer to, by name
 */
public record TestRelease(
        String namespace, List<String> values, Map<String, Map<String, String>> secrets, PodNetwork network) {

    static {
        // Without a library for this platform, helm-java would download one.
        System.setProperty("com.marcnuri.jkube-helm.skipRemoteJar", "true");
    }

    public static final Subnet SUBNET = new Subnet(211);
    private static final String NAME = "zk";

    /** Maven runs the tests with the tag {@code pools} a second time, with a request that gives members their pools. */
    private static final String SMALL = "{heap: 128M, antiAffinity: soft, resources: {requests: {cpu: %sm}}}"
            .formatted(System.getenv().getOrDefault(PodCpus.VARIABLE, "500"));

    /** Three servers. */
    public static final TestRelease WITH_DEFAULT_TICKS = new TestRelease("test", List.of(SMALL), Map.of(), SUBNET);

    /** Short ticks, so that followers leave a silent leader after two seconds. */
    public static TestRelease of(int servers) {
        return new TestRelease(
                "test",
                List.of(SMALL, "{servers: %d, tickTimeMs: 400, syncTicks: 5, initTicks: 20}".formatted(servers)),
                Map.of(),
                SUBNET);
    }

    public TestRelease in(PodNetwork other) {
        return new TestRelease(namespace, values, secrets, other);
    }

    public TestRelease in(String otherNamespace) {
        return new TestRelease(otherNamespace, values, secrets, network);
    }

    /** With further values, in YAML. */
    public TestRelease with(String moreValues) {
        return new TestRelease(
                namespace, Stream.concat(values.stream(), Stream.of(moreValues)).toList(), secrets, network);
    }

    public TestRelease with(Map<String, Map<String, String>> theSecrets) {
        return new TestRelease(namespace, values, theSecrets, network);
    }

    /** The manifest that Helm renders, with the Secrets. */
    public String manifest() {
        return manifest(Checkout.chart());
    }

    /** The same from another chart. */
    public String manifest(Path chart) {
        return new ChartRenderer(chart, Optional.empty()).render(NAME, namespace, new ChartValues(values))
                + secrets.entrySet().stream()
                        .map(secret -> secret(secret.getKey(), secret.getValue()))
                        .collect(Collectors.joining());
    }

    public RenderedRelease read(String manifest) {
        return ReleaseReader.read(NAME, namespace, manifest);
    }

    private static String secret(String name, Map<String, String> entries) {
        String data = entries.entrySet().stream()
                .map(entry -> "  %s: %s\n"
                        .formatted(
                                entry.getKey(),
                                Base64.getEncoder()
                                        .encodeToString(entry.getValue().getBytes(UTF_8))))
                .collect(Collectors.joining());
        return "\n---\napiVersion: v1\nkind: Secret\nmetadata: {name: %s}\ndata:\n%s".formatted(name, data);
    }
}
