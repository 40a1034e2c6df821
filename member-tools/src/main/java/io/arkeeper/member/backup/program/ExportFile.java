package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.Sha256;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.member.backup.history.ZnodePaths;
import io.arkeeper.member.storage.ReplayedTree.Znode;
import io.arkeeper.member.storage.ZnodeKind;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.common.PathUtils;

/**
 * The content of an export file, whose format {@code docs/api-and-formats.md} describes. {@link ExportReader} reads it.
 *
 * @param zxid of the last transaction that the znodes include; files of version 0.3.0 have none
 * @param consistent whether all znodes existed together at one moment
 * @param applications the names of those that protected some of the znodes, by their paths
 * @param znodes by their paths, parents before their children
 */
record ExportFile(
        String root,
        Instant exportedAt,
        Optional<String> zxid,
        boolean consistent,
        Map<String, String> applications,
        Map<String, Znode> znodes) {

    static final String FORMAT = "arkeeper-export";
    static final int VERSION = 1;
    static final Map<CreateMode, String> KINDS = Map.of(
            CreateMode.PERSISTENT,
            "persistent",
            CreateMode.CONTAINER,
            "container",
            CreateMode.PERSISTENT_WITH_TTL,
            "ttl");

    private static final JSON WITH_NULLS =
            JSON.builder().enable(JSON.Feature.WRITE_NULL_PROPERTIES).build();

    /** An export keeps them too, so that it writes no file that an import refuses. */
    record Limits(long unpackedBytes, int lineBytes, int znodes) {
        static final Limits USUAL = new Limits(512L << 20, 32 << 20, 1_000_000);

        void check(long unpacked, int line, int count) {
            if (unpacked > unpackedBytes || line > lineBytes || count > znodes) {
                throw new InvalidSetting(
                        "an export file holds at most %s znodes, and unpacked %s in all and %s for one znode; this one would exceed that, so move the subtree in parts. Nothing was changed"
                                .formatted(znodes, new DataSize(unpackedBytes), new DataSize(lineBytes)));
            }
        }
    }

    /** @throws InvalidSetting unless ZooKeeper accepts the path, and it is outside {@code /zookeeper} */
    static String checked(String path) {
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw new InvalidSetting(String.valueOf(e.getMessage()).replaceAll("\\p{Cc}", "?"));
        }
        if (ZnodePaths.isAtOrBelow(path, "/zookeeper")) {
            throw new InvalidSetting("%s belongs to ZooKeeper, and is never exported or imported".formatted(path));
        }
        return path;
    }

    /** Closes the stream. */
    void write(OutputStream file, Limits limits) throws IOException {
        MessageDigest digest = Sha256.create();
        GZIPOutputStream out = new GZIPOutputStream(file, 1 << 16);
        FieldWriter header = new FieldWriter()
                .put("format", FORMAT)
                .put("version", VERSION)
                .put("path", root)
                .put("exportedAt", exportedAt)
                .put("zxid", zxid)
                .put("consistent", consistent)
                .put("applications", Optional.of(applications).filter(_ -> !applications.isEmpty()));
        long bytes = line(header.toMap(), out, digest);
        for (Map.Entry<String, Znode> znode : znodes.entrySet()) {
            int length = line(fields(znode.getKey(), znode.getValue()), out, digest);
            bytes += length;
            limits.check(bytes, length, znodes.size());
        }
        FieldWriter end = new FieldWriter()
                .put("znodes", znodes.size())
                .put("sha256", HexFormat.of().formatHex(digest.digest()));
        limits.check(bytes + line(end.toMap(), out, digest), 0, 0);
        out.close();
    }

    private static int line(Map<String, Object> fields, OutputStream out, MessageDigest digest) throws IOException {
        byte[] line = (WITH_NULLS.asString(fields) + "\n").getBytes(UTF_8);
        digest.update(line);
        out.write(line);
        return line.length;
    }

    private static Map<String, Object> fields(String path, Znode znode) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("kind", KINDS.get(znode.kind().mode()));
        if (znode.kind().mode().isTTL()) {
            fields.put("ttlMs", znode.kind().ttl());
        }
        fields.put("sequence", znode.sequence());
        fields.put("dataVersion", znode.version());
        fields.put(
                "acl",
                znode.acl().stream()
                        .map(entry -> new FieldWriter()
                                .put("scheme", entry.getId().getScheme())
                                .put("id", entry.getId().getId())
                                .put("perms", entry.getPerms())
                                .toMap())
                        .toList());
        fields.put("data", znode.data() == null ? null : Base64.getEncoder().encodeToString(znode.data()));
        return fields;
    }

    /** The znodes with the root at the target. Its parents are empty and open, as zkCli's {@code create} makes them. */
    WantedTree at(String target) {
        checked(target);
        if (target.equals("/") && znodes.get(root).kind().expires()) {
            throw new InvalidSetting("%s is %s, which / cannot become; import it to another path"
                    .formatted(root, znodes.get(root).kind()));
        }
        Map<String, Znode> moved = new HashMap<>();
        int below = root.equals("/") ? 1 : root.length() + 1;
        znodes.forEach((path, znode) -> moved.put(
                path.equals(root) ? target : checked(ZnodePaths.child(target, path.substring(below))), znode));
        Znode parent = new Znode(
                null, ZooDefs.Ids.OPEN_ACL_UNSAFE, new ZnodeKind(CreateMode.PERSISTENT, -1), 0, 0, 0, Set.of());
        for (String path = target; !path.equals("/"); path = ZnodePaths.parent(path)) {
            moved.put(ZnodePaths.parent(path), parent);
        }
        return path -> Optional.ofNullable(moved.get(path));
    }
}
