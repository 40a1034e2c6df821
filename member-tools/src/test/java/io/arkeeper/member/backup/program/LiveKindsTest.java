package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpServer;
import io.arkeeper.member.client.ControlPort;
import io.arkeeper.member.storage.ZnodeKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;

final class LiveKindsTest {

    @Test
    void theRequestKeepsItsJson_andARefusalIsAnError() throws IOException {
        List<Map<String, Object>> requests = new CopyOnWriteArrayList<>();
        HttpServer member = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        member.start();
        try {
            LiveKinds kinds = new LiveKinds(
                    new ControlPort("127.0.0.1:" + member.getAddress().getPort()));
            assertThatThrownBy(() -> kinds.of(List.of("/a"))).hasMessageStartingWith("HTTP 404");

            member.createContext("/data/owners", exchange -> {
                requests.add(JSON.std.mapFrom(exchange.getRequestBody()));
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"znodes\":[{\"path\":\"/a\",\"owner\":7}]}".getBytes(UTF_8));
                exchange.close();
            });
            assertThat(kinds.of(List.of("/a", "/b"))).isEqualTo(Map.of("/a", new ZnodeKind(CreateMode.EPHEMERAL, -1)));
            assertThat(requests).containsExactly(Map.of("paths", List.of("/a", "/b"), "zxid", "0x0"));
        } finally {
            member.stop(0);
        }
    }
}
