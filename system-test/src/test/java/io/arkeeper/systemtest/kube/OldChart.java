package io.arkeeper.systemtest.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Stock servers in a StatefulSet {@code old-zookeeper}, with the volumes and habits of another chart. */
public enum OldChart {
    /** With {@code dataLogDir}, {@code minServerId: 11} and another user. */
    BITNAMI(
            "Parallel",
            11,
            1001,
            "/v/data",
            "/v/dataLog",
            "[{name: data, mountPath: /v}, {name: data-log, mountPath: /v/dataLog}]",
            "data data-log"),
    INCUBATOR_0_4(
            "OrderedReady", 1, 1000, "/v/data", "/v/log", "[{name: datadir, mountPath: /v, subPath: data}]", "datadir"),
    INCUBATOR_2("OrderedReady", 1, 1000, "/v", "/v/log", "[{name: data, mountPath: /v}]", "data"),
    /** With a dynamic configuration on the volume, and a shell as process 1, which ignores SIGTERM. */
    PRAVEGA("OrderedReady", 1, 1000, "/v", "/v", "[{name: data, mountPath: /v}]", "data");

    public static final String SET = "statefulset/old-zookeeper";

    private final String order;
    private final int firstId;
    private final int user;
    private final String data;
    private final String log;
    private final String mounts;
    private final String claims;

    OldChart(String order, int firstId, int user, String data, String log, String mounts, String claims) {
        this.order = order;
        this.firstId = firstId;
        this.user = user;
        this.data = data;
        this.log = log;
        this.mounts = mounts;
        this.claims = claims;
    }

    /** Returns once the servers have acknowledged {@code /before}. */
    public void install(Namespace namespace, int replicas) {
        apply(namespace, replicas);
        awaitServing(namespace, replicas);
        namespace.zkCli("old-zookeeper-0", "create", "/before", "old-data");
    }

    public static void awaitServing(Namespace namespace, int replicas) {
        for (int ordinal = 0; ordinal < replicas; ordinal++) {
            int server = ordinal;
            Awaitility.await()
                    .atMost(Duration.ofMinutes(4))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> srvr(namespace, server), answer -> answer.contains("Mode:"));
        }
    }

    static String srvr(Namespace namespace, int ordinal) {
        return namespace
                .cluster()
                .tryKubectl(
                        "-n",
                        namespace.name(),
                        "exec",
                        "old-zookeeper-" + ordinal,
                        "--",
                        "sh",
                        "-c",
                        "echo srvr | nc -w 5 127.0.0.1 2181")
                .output();
    }

    public void apply(Namespace namespace, int replicas) {
        namespace.cluster().apply(namespace.name(), manifest(namespace, replicas));
    }

    public String manifest(Namespace namespace, int replicas) {
        Map<String, Object> fields = new HashMap<>(
                Map.of("ORDER", order, "FIRST_ID", firstId, "USER", user, "DATA", data, "LOG", log, "MOUNTS", mounts));
        fields.put(
                "CLAIMS",
                Stream.of(claims.split(" "))
                        .map(
                                "{metadata: {name: %s}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
                                        ::formatted)
                        .toList());
        fields.putAll(Map.of("REPLICAS", replicas, "IMAGE", image(namespace), "DYNAMIC", this == PRAVEGA));
        try (InputStream in = OldChart.class.getResourceAsStream("old-chart.yaml")) {
            return Pattern.compile("@([A-Z_]+)@")
                    .matcher(new String(in.readAllBytes(), UTF_8))
                    .replaceAll(field -> fields.get(field.group(1)).toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The members' image, which contains the stock server. */
    public static String image(Namespace namespace) {
        return Pattern.compile("image: \"(.*)\"")
                .matcher(namespace.template("myzk"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
