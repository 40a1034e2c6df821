import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * Writes znodes as Dubbo, Kafka, Solr, ClickHouse and Curator name and fill them, and keeps their sessions until its input
 * ends. Its arguments are the connect string and the password of the application kafka.
 */
public final class SampleTrees {
    private static final String SERVICE = "org.apache.dubbo.demo.OrderService";

    private SampleTrees() {}

    public static void main(String[] arguments) throws Exception {
        List<ZooKeeper> clients = new ArrayList<>();
        for (String user : List.of("orders", "billing", "reports", "kafka")) {
            ZooKeeper client = new ZooKeeper(arguments[0], 40_000, _ -> {});
            client.addAuthInfo("digest", (user + ":" + arguments[1]).getBytes(UTF_8));
            clients.add(client);
        }
        dubbo(clients.subList(0, 2));
        kafka(clients.get(3));
        solr(clients.getFirst());
        clickHouse(clients.getFirst());
        locks(clients);
        odd(clients.getFirst());
        System.out.println("written");
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    private static void dubbo(List<ZooKeeper> clients) throws Exception {
        for (int i = 0; i < 4; i++) {
            String url = "dubbo://10.42.0.%d:20880/%s?anyhost=true&application=订单服务&deprecated=false&dubbo=2.0.2&dynamic=true&generic=false&interface=%<s&methods=create,cancel,find&pid=%d&release=2.7.23&side=provider&timestamp=1766900000000"
                    .formatted(17 + i / 2, SERVICE, 4711 + i % 2);
            create(clients.get(i % 2), "/dubbo/" + SERVICE + "/providers/" + URLEncoder.encode(url, UTF_8), text("10.42.0.17"), CreateMode.EPHEMERAL);
        }
        for (String service : List.of("order.api.OrderQueryService", "order.api.OrderCommandService", "user.api.UserService")) {
            create(clients.getFirst(), "/dubbo/com.example.platform." + service + "/providers", new byte[0]);
        }
        create(clients.getFirst(), "/dubbo/config/dubbo/dubbo.properties", "# 支付网关的超时\ndubbo.provider.timeout=3000\n".getBytes(Charset.forName("GBK")));
        create(clients.getFirst(), "/dubbo/config/dubbo/site.properties", "city=Zürich\n".getBytes(Charset.forName("ISO-8859-1")));
    }

    private static void kafka(ZooKeeper client) throws Exception {
        for (int id = 0; id < 3; id++) {
            create(client, "/kafka/brokers/ids/" + id, text("{\"endpoints\":[\"PLAINTEXT://kafka-%d:9092\"],\"jmx_port\":-1,\"version\":5}".formatted(id)), CreateMode.EPHEMERAL);
        }
        create(client, "/kafka/config/topics/orders", text("{\"version\":1,\"config\":{\"retention.ms\":\"604800000\"}}"));
    }

    private static void solr(ZooKeeper client) throws Exception {
        byte[] state = text("{\"books\":{\"replicationFactor\":2,\"owner\":\"\\u56fe\\u4e66\\u9986\",\"router\":{\"name\":\"compositeId\"}}}");
        ByteArrayOutputStream zlib = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(zlib)) {
            out.write(state);
        }
        create(client, "/solr/collections/books/state.json", zlib.toByteArray());
        create(client, "/solr/configs/books/synonyms.txt.gz", gzip(text("television, telly\n"), 1));
        create(client, "/solr/configs/books/solrconfig.json", text("{\n  \"cache\": 512\n}"));
    }

    private static void clickHouse(ZooKeeper client) throws Exception {
        String blocks = "/clickhouse/tables/01/hits/blocks";
        create(client, blocks, new byte[0]);
        List<Op> creates = new ArrayList<>();
        for (int i = 0; i < 450; i++) {
            String name = "202612_17453284190654729836_9032816574920183%03d".formatted(i);
            creates.add(Op.create(blocks + "/" + name, new byte[i == 321 ? 5000 : 14], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
        client.multi(creates);
    }

    /** The order of the names is not that of their numbers. */
    private static void locks(List<ZooKeeper> clients) throws Exception {
        List<String> kinds = List.of("__READ__", "__READ__", "__WRIT__");
        for (int i = 0; i < 3; i++) {
            String name = "_c_" + new UUID(-1 - (long) i * (1L << 60), i) + "-";
            create(clients.get(i), "/locks/invoices/" + name + "lock-", text("10.42.0.17"), CreateMode.EPHEMERAL_SEQUENTIAL);
            create(clients.get(i), "/locks/catalog/" + name + kinds.get(i), text("10.42.0.17"), CreateMode.EPHEMERAL_SEQUENTIAL);
        }
    }

    private static void odd(ZooKeeper client) throws Exception {
        create(client, "/odd/twin", text("admin=\u202eeslaf"));
        create(client, "/odd/twin ", new byte[0]);
        create(client, "/odd/null", null);
        create(client, "/odd/container", new byte[0], CreateMode.CONTAINER);
        client.create("/odd/ttl", text("x"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 86_400_000);
        create(client, "/odd/bomb", gzip(text("0123456789abcde\n".repeat(1 << 16)), 200));
        create(client, "/odd/damaged", new byte[] {0x1f, (byte) 0x8b, 8, 0, 1, 2, 3});
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] gzip(byte[] data, int times) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            for (int i = 0; i < times; i++) {
                out.write(data);
            }
        }
        return packed.toByteArray();
    }

    private static void create(ZooKeeper client, String path, byte[] data) throws Exception {
        create(client, path, data, CreateMode.PERSISTENT);
    }

    private static void create(ZooKeeper client, String path, byte[] data, CreateMode mode) throws Exception {
        try {
            client.create(path, data, Ids.OPEN_ACL_UNSAFE, mode);
        } catch (KeeperException.NoNodeException e) {
            create(client, path.substring(0, path.lastIndexOf('/')), new byte[0]);
            create(client, path, data, mode);
        }
    }
}
