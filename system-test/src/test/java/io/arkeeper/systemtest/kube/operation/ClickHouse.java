package io.arkeeper.systemtest.kube.operation;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.testing.OtherPrograms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A server of Debian's ClickHouse 18, which has no TLS for ZooKeeper. */
record ClickHouse(RunningProgram server, int port) implements AutoCloseable {

    /** @param zookeeper the content of that element of its configuration, without the login */
    static ClickHouse start(Path directory, String zookeeper, String digest) throws IOException {
        Files.createDirectories(directory);
        int port;
        String config;
        try (ServerSocket http = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket replicas = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = http.getLocalPort();
            config = config(port, replicas.getLocalPort(), directory, zookeeper);
        }
        RunningProgram server = RunningProgram.of(List.of(
                "env",
                "ZK_DIGEST=" + digest,
                OtherPrograms.require("clickhouse-server").toString(),
                "--config-file=" + Files.writeString(directory.resolve("config.xml"), config)));
        return new ClickHouse(server, port);
    }

    private static String config(int http, int replicas, Path directory, String zookeeper) {
        return """
                <yandex>
                  <logger><level>information</level><console>1</console></logger>
                  <listen_host>127.0.0.1</listen_host>
                  <tcp_port>0</tcp_port> <!-- without the element, no replica starts -->
                  <http_port>%d</http_port>
                  <interserver_http_host>127.0.0.1</interserver_http_host>
                  <interserver_http_port>%d</interserver_http_port>
                  <path>%s/</path>
                  <mark_cache_size>1000000</mark_cache_size>
                  <profiles><default/></profiles>
                  <quotas><default/></quotas>
                  <users><default>
                    <password/><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota>
                  </default></users>
                  <zookeeper>%s<identity from_env="ZK_DIGEST"/></zookeeper>
                </yandex>
                """.formatted(http, replicas, directory, zookeeper);
    }

    /** The result, or the error. */
    String query(String sql) {
        server.awaitTold("Ready for connections");
        return Program.run(
                        List.of("curl", "-sS", "--noproxy", "*", "--data-binary", "@-", "http://127.0.0.1:" + port),
                        sql)
                .output()
                .strip();
    }

    @Override
    public void close() {
        server.close();
    }
}
