package io.arkeeper.cli.local;

import io.arkeeper.cli.local.release.PodTemplate.EnvironmentVariable;
import io.arkeeper.cli.local.release.PodTemplate.Literal;
import io.arkeeper.cli.local.release.PodTemplate.PodField;
import io.arkeeper.cli.local.release.RenderedRelease;
import io.arkeeper.cli.local.release.VolumeSource;
import io.arkeeper.core.io.Directories;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Turns a pod of the manifest into a process of this machine: volumes become directories, mount paths are replaced by
 * them, and the container's environment is the process' whole environment.
 */
public record LocalKubelet(
        RenderedRelease release,
        MemberDistribution distribution,
        InstanceDirectory directory,
        PodNetwork network,
        Function<String, String> addressOf)
        implements PodRunner.Launcher {

    private static final String BIND_ADDRESS = "ARKEEPER_BIND_ADDRESS";
    private static final String RECORD_FILE = "ENSEMBLE_RECORD_FILE"; // members of 0.6.0 refuse an unknown ARKEEPER_*
    private static final String TEMPORARY = "/tmp";
    private static final List<String> LOCALE = List.of("LC_ALL", "LC_CTYPE", "LANG");

    @Override
    public Process launch(String pod, boolean newPod) throws IOException {
        return command(pod, newPod).start();
    }

    /** Prepares the pod's volumes. Each start of the result is then a restart of its container. */
    public ProcessBuilder command(String pod, boolean newPod) throws IOException {
        Mounts mounts = prepareVolumes(pod, newPod);
        List<String> flags = new ArrayList<>();
        flags.add("-Djdk.net.hosts.file=" + directory.hosts());
        mounts.at(TEMPORARY).ifPresent(temporary -> flags.add("-Djava.io.tmpdir=" + temporary));

        List<String> command = new ArrayList<>(network.enter(release.id(pod)));
        command.addAll(distribution.java(flags));
        release.template(pod).arguments().stream().map(mounts::replace).forEach(command::add);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.root().toFile())
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"));
        builder.environment().clear(); // a pod does not see the user's exported variables
        builder.environment().putAll(environment(pod, mounts));
        return builder;
    }

    /** The directory that holds the pod's own volume. */
    Path data(String pod) {
        return claims(pod).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(pod + " has no claim template"));
    }

    /** The directories of the pod's claims, that of the data first. */
    public List<Path> claims(String pod) {
        return release.template(pod).volumes().values().stream()
                .filter(VolumeSource.OwnClaim.class::isInstance)
                .map(VolumeSource.OwnClaim.class::cast)
                .map(claim -> directory.claim(claim.template(), pod))
                .toList();
    }

    private Mounts prepareVolumes(String pod, boolean newPod) throws IOException {
        existing(directory.root()); // a deleted directory must not be created again
        Map<String, Path> directories = new LinkedHashMap<>();
        for (Map.Entry<String, VolumeSource> volume :
                release.template(pod).volumes().entrySet()) {
            directories.put(volume.getKey(), prepare(pod, volume.getKey(), volume.getValue(), newPod));
        }
        Map<String, Path> byMountPath = new LinkedHashMap<>();
        release.template(pod).mounts().forEach((path, volume) -> byMountPath.put(path, directories.get(volume)));
        return new Mounts(byMountPath);
    }

    /** Creates the missing volumes of a pod's claims. Later starts require that they exist. */
    void provision(String pod) throws IOException {
        for (Path claim : claims(pod)) {
            Files.createDirectories(claim);
        }
    }

    private Path prepare(String pod, String volume, VolumeSource source, boolean newPod) throws IOException {
        if (source instanceof VolumeSource.OwnClaim(String claim)) {
            return existing(directory.claim(claim, pod));
        }
        Path where = directory.podVolume(pod, volume);
        if (source instanceof VolumeSource.EmptyDirectory && newPod && !hasOrder(where)) {
            Directories.delete(where);
        }
        Files.createDirectories(where);
        if (source instanceof VolumeSource.ConfigMapFiles(String configMap)) {
            new ConfigVolume(where).write(release.configMaps().getOrDefault(configMap, Map.of()));
        }
        return where;
    }

    /** A member that restarts to carry out an order ends like a deleted pod, but a kubelet would keep its volume. */
    private static boolean hasOrder(Path volume) {
        return Stream.of("recovery.json", "restore/accepted", "restore/expected.json", "restore/begun.json")
                .map(volume::resolve)
                .anyMatch(Files::exists);
    }

    private static Path existing(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            throw new IOException(path + " was deleted");
        }
        return path;
    }

    private Map<String, String> environment(String pod, Mounts mounts) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("PATH", "/usr/bin:/bin");
        environment.put("HOSTNAME", pod);
        // the volumes' paths are arguments, which Java reads in the character set of the locale
        LOCALE.forEach(name -> Optional.ofNullable(System.getenv(name)).ifPresent(set -> environment.put(name, set)));
        for (EnvironmentVariable variable : release.template(pod).environment()) {
            environment.put(variable.name(), value(variable, pod, mounts));
        }
        environment.put(BIND_ADDRESS, addressOf.apply(pod));
        environment.put(RECORD_FILE, directory.ensembleRecord().toAbsolutePath().toString());
        return environment;
    }

    private String value(EnvironmentVariable variable, String pod, Mounts mounts) {
        return switch (variable.value()) {
            case Literal(String text) -> mounts.replace(text);
            case PodField.NAME -> pod;
            case PodField.NAMESPACE -> release.namespace();
            case PodField.ADDRESS -> addressOf.apply(pod);
        };
    }
}
