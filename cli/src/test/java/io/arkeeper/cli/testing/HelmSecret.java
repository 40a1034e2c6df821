package io.arkeeper.cli.testing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import tools.jackson.jr.ob.JSON;

/**
 * What Helm keeps of one revision of {@code myzk}.
 *
 * @param status Helm's status, e.g. deployed
 * @param changedAt when this revision was made
 * @param values what the user gave
 * @param manifest what was rendered
 * @param chart its name
 * @param program the process that Helm ran in: {@code java} for this command, {@code helm} for Helm's own
 */
public record HelmSecret(
        int revision,
        String status,
        Instant changedAt,
        Map<String, ?> values,
        String manifest,
        String chart,
        String program) {

    /** A revision that this command made. */
    public HelmSecret(int revision, String status, Instant changedAt, Map<String, ?> values, String manifest) {
        this(revision, status, changedAt, values, manifest, "zookeeper", "java");
    }

    /** The same revision with another status. */
    public HelmSecret in(String other) {
        return new HelmSecret(revision, other, changedAt, values, manifest, chart, program);
    }

    /** The same, made by Helm's own program. */
    public HelmSecret byHelm() {
        return new HelmSecret(revision, status, changedAt, values, manifest, chart, "helm");
    }

    /** The same, of another chart. */
    public HelmSecret of(String other) {
        return new HelmSecret(revision, status, changedAt, values, manifest, other, program);
    }

    public String name() {
        return "sh.helm.release.v1.myzk.v" + revision;
    }

    /** The Secret as the API server gives it. */
    public Map<String, Object> object() {
        return object("a test");
    }

    /** @param description Helm's message about the revision */
    public Map<String, Object> object(String description) {
        return Map.of(
                "metadata",
                Map.of(
                        "name",
                        name(),
                        "labels",
                        Map.of("version", Integer.toString(revision)),
                        "managedFields",
                        List.of(Map.of("manager", program))),
                "data",
                Map.of("release", packed(description)));
    }

    private String packed(String description) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(JSON.std.asBytes(Map.of(
                    "name",
                    "myzk",
                    "version",
                    revision,
                    "config",
                    values,
                    "manifest",
                    manifest,
                    "info",
                    Map.of("status", status, "last_deployed", changedAt.toString(), "description", description),
                    "chart",
                    Map.of("metadata", Map.of("name", chart, "version", "0.1.0")))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] helms = Base64.getEncoder().encode(bytes.toByteArray());
        return Base64.getEncoder().encodeToString(helms);
    }
}
