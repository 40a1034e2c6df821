package io.arkeeper.cli.kube.client;

import io.arkeeper.bundle.TextFile;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Finds the kubeconfig where kubectl does: {@code --kubeconfig}, else the files in {@code KUBECONFIG}, else
 * {@code ~/.kube/config}, else the service account of the pod around this program.
 */
public final class KubeconfigFiles {

    private final Map<String, String> environment;
    private final Path home;
    private final Path serviceAccount;

    /** @param home of the user, if {@code HOME} is not set */
    public KubeconfigFiles(Map<String, String> environment, Path home) {
        this(environment, home, Path.of("/var/run/secrets/kubernetes.io/serviceaccount"));
    }

    KubeconfigFiles(Map<String, String> environment, Path home, Path serviceAccount) {
        this.environment = environment;
        this.home = filled("HOME").map(Path::of).orElse(home);
        this.serviceAccount = serviceAccount;
    }

    /** Whether there is anything to read, without reading it. */
    public boolean isAny() {
        return candidates(Optional.empty()).stream().anyMatch(Files::exists) || isInCluster();
    }

    /**
     * Reads the kubeconfig.
     *
     * @param file the value of {@code --kubeconfig}
     * @param context the value of {@code --context}
     * @throws InvalidSetting if there is none or it cannot be used
     */
    public Kubeconfig read(Optional<Path> file, Optional<String> context) {
        if (file.isPresent() && !Files.exists(file.get())) {
            throw new InvalidSetting(
                    "there is no kubeconfig %s; check the path given with --kubeconfig".formatted(file.get()));
        }
        List<Path> candidates = candidates(file);
        List<Path> found = candidates.stream().filter(Files::exists).toList();
        if (found.isEmpty()) {
            return inCluster()
                    .orElseThrow(() -> new InvalidSetting(
                            "there is no kubeconfig: looked for %s; set KUBECONFIG or use --kubeconfig FILE"
                                    .formatted(String.join(
                                            ", ",
                                            candidates.stream()
                                                    .map(Path::toString)
                                                    .toList()))));
        }
        List<Kubeconfig.Source> sources =
                found.stream().map(KubeconfigFiles::source).toList();
        boolean chooses = context.isPresent()
                || sources.stream()
                        .anyMatch(source -> source.content()
                                .text("current-context")
                                .filter(name -> !name.isBlank())
                                .isPresent());
        // as kubectl: a file without a current context does not hide the pod's service account
        return chooses
                ? Kubeconfig.choose(sources, context)
                : inCluster().orElseGet(() -> Kubeconfig.choose(sources, context));
    }

    /** The same context as its files have it now. */
    static Kubeconfig readAgain(Kubeconfig earlier) {
        return Kubeconfig.choose(
                earlier.files().stream().map(KubeconfigFiles::source).toList(), Optional.of(earlier.context()));
    }

    private List<Path> candidates(Optional<Path> file) {
        if (file.isPresent()) {
            return List.of(file.get());
        }
        List<Path> files = new ArrayList<>();
        for (String name : environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator)) {
            if (!name.isBlank()) {
                files.add(Path.of(name));
            }
        }
        return files.isEmpty() ? List.of(home.resolve(".kube").resolve("config")) : files;
    }

    private static Kubeconfig.Source source(Path file) {
        try {
            Object content = parsed(file, TextFile.read(file));
            return new Kubeconfig.Source(file, Tree.of("kubeconfig " + file, content == null ? Map.of() : content));
        } catch (IOException e) {
            throw new InvalidSetting(
                    "the kubeconfig %s cannot be read (%s); check its permissions".formatted(file, e.getMessage()));
        } catch (YamlEngineException e) {
            String firstLine = e.getMessage().lines().findFirst().orElse("");
            throw new InvalidSetting("the kubeconfig %s is not YAML: %s; correct it".formatted(file, firstLine));
        } catch (UnusableContent e) {
            throw new InvalidSetting("the kubeconfig %s is not a YAML mapping; correct it".formatted(file));
        }
    }

    /** As kubectl: JSON may have tabs; YAML may have merge keys and repeated keys, and only its first document counts. */
    private static Object parsed(Path file, String text) {
        LoadSettings settings = LoadSettings.builder()
                .setLabel(file.toString())
                .setSchema(new CoreSchema())
                .setAllowDuplicateKeys(true)
                .build();
        Iterator<Object> documents = new Load(settings)
                .loadAllFromString(text.strip().startsWith("{") ? text.replace('\t', ' ') : text)
                .iterator();
        return documents.hasNext() ? documents.next() : Map.of();
    }

    private boolean isInCluster() {
        return filled("KUBERNETES_SERVICE_HOST").isPresent()
                && filled("KUBERNETES_SERVICE_PORT").isPresent()
                && Files.isRegularFile(serviceAccount.resolve("token"));
    }

    private Optional<Kubeconfig> inCluster() {
        return isInCluster()
                ? Optional.of(Kubeconfig.inCluster(
                        environment.get("KUBERNETES_SERVICE_HOST"),
                        environment.get("KUBERNETES_SERVICE_PORT"),
                        serviceAccount,
                        filled("POD_NAMESPACE").orElseGet(this::namespace)))
                : Optional.empty();
    }

    private String namespace() {
        try {
            return Files.readString(serviceAccount.resolve("namespace")).strip();
        } catch (IOException e) {
            return "default";
        }
    }

    private Optional<String> filled(String variable) {
        return Optional.ofNullable(environment.get(variable)).filter(value -> !value.isBlank());
    }
}
