package io.arkeeper.cli.kube.release;

import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.objects.SecretView;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.jr.ob.JSON;

/** The Secret in which Helm keeps a revision: base64 by Kubernetes around base64 by Helm around gzip around JSON. */
public final class HelmRecord {

    private HelmRecord() {}

    /**
     * Lets Helm continue after an interrupted revision, which it refuses while that revision is pending.
     *
     * @param keep whether to mark the revision as failed; otherwise it is deleted, and the one before counts
     */
    public static void unlock(HelmRelease left, boolean keep, Cluster cluster, String namespace, String name) {
        String path = left.secret(namespace, name);
        if (keep) {
            set("failed", "interrupted while it was " + left.status(), path, cluster);
        } else {
            cluster.delete(path);
        }
    }

    static Tree unpacked(Tree secret) {
        byte[] packed = Base64.getDecoder().decode(new SecretView(secret).requiredBytes("release"));
        try (GZIPInputStream unpacked = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return Tree.of("release", JsonText.parse(unpacked.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Marks an installation as complete: all objects exist, and only Helm's status is missing or wrong. */
    public static void markDeployed(HelmRelease installed, Cluster cluster, String namespace, String name) {
        set(HelmRelease.DEPLOYED, "Install complete", installed.secret(namespace, name), cluster);
    }

    private static void set(String status, String description, String path, Cluster cluster) {
        Optional<Tree> secret = cluster.get(path);
        if (secret.isPresent()) {
            Tree release = unpacked(secret.get());
            Map<String, Object> info = new LinkedHashMap<>(release.tree("info").asMap());
            info.put("status", status);
            info.put("description", description);
            Map<String, Object> changed = new LinkedHashMap<>(release.asMap());
            changed.put("info", info);
            cluster.patch(
                    path,
                    Map.of(
                            "metadata", Map.of("labels", Map.of("status", status)),
                            "data", Map.of("release", packed(changed))));
        }
    }

    private static String packed(Map<String, Object> release) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(JSON.std.with(JSON.Feature.WRITE_NULL_PROPERTIES).asBytes(release));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(Base64.getEncoder().encode(bytes.toByteArray()));
    }
}
