package io.arkeeper.cli.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.EnsembleRecords;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.SecretView;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the manifest, values and logs of an ensemble on this machine from its directory. */
record LocalRecords(ReleaseName name, StateHome home) implements EnsembleRecords {
    @Override
    public Map<String, String> versions() {
        return Map.of(); // the members run on this command's Java
    }

    @Override
    public Map<String, Object> values() {
        instance();
        if (!Files.exists(directory().values())) {
            throw new CommandFailure(ExitCode.NOT_RUNNING, "an earlier version started it, and recorded no values");
        }
        try {
            return JsonText.parse(Files.readString(directory().values()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Map<String, Supplier<List<Tree>>> objects() {
        return new TreeMap<>(
                Map.of("statefulsets", () -> rendered("StatefulSet"), "configmaps", () -> rendered("ConfigMap")));
    }

    @Override
    public List<Tree> events() {
        return List.of();
    }

    /** One log has all runs of a member. */
    @Override
    public Map<String, Supplier<LogTail>> logs() {
        Map<String, Supplier<LogTail>> logs = new TreeMap<>();
        instance()
                .pods()
                .forEach(pod -> logs.put(pod.pod(), () -> tail(directory().log(pod.pod()))));
        if (Files.exists(directory().supervisorLog())) {
            logs.put("supervisor", () -> tail(directory().supervisorLog()));
        }
        return logs;
    }

    private static LogTail tail(Path log) {
        try {
            Path older = RotatingLog.aged(log, 1);
            String newest = end(log, LogTail.MOST_BYTES);
            long room = LogTail.MOST_BYTES - Files.size(log);
            if (room <= 0 || !Files.exists(older)) {
                return new LogTail(newest, room > 0);
            }
            return new LogTail(
                    end(older, room) + newest, Files.size(older) <= room && !Files.exists(RotatingLog.aged(log, 2)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String end(Path file, long bytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - bytes));
            return new String(in.readNBytes(Math.toIntExact(bytes)), UTF_8);
        }
    }

    @Override
    public Map<String, Supplier<List<byte[]>>> secrets() {
        Map<String, Supplier<List<byte[]>>> secrets = new TreeMap<>();
        RenderedManifest manifest = manifest();
        for (Tree secret : Stream.concat(
                        manifest.extras().ofKind("Secret").stream(), manifest.ofKind("Secret").stream())
                .toList()) {
            secrets.put(
                    Metadata.nameOf(secret),
                    () -> Stream.concat(
                                    new SecretView(secret).lenientValues(),
                                    new SecretView(secret)
                                            .unencoded().values().stream().map(text -> text.getBytes(UTF_8)))
                            .toList());
        }
        return secrets;
    }

    @Override
    public List<String> quotations() {
        return home.instance(name.text()).stream()
                .flatMap(instance -> instance.pods().stream())
                .flatMap(pod -> pod.lastMessage().stream())
                .toList();
    }

    List<Tree> rendered(String kind) {
        return manifest().ofKind(kind);
    }

    private RenderedManifest manifest() {
        instance();
        try {
            return RenderedManifest.of(Files.readString(directory().manifest()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Instance instance() {
        return home.instance(name.text())
                .orElseThrow(() -> new CommandFailure(ExitCode.NOT_RUNNING, NoInstance.sentence(name, home)));
    }

    private InstanceDirectory directory() {
        return home.of(name.text());
    }
}
