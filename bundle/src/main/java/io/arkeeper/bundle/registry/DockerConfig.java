package io.arkeeper.bundle.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.JsonReader;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the logins that {@code docker login} or {@code podman login} saved. */
public final class DockerConfig {

    private static final String SCHEME = "^https?://";
    private static final String DOCKER_HUBS_LOGIN = "https://index.docker.io/v1/"; // its key in every configuration
    private static final Path RUNTIME_DIRECTORIES = Path.of("/run/containers");

    private final List<Path> files;
    private final Map<String, String> environment;

    /**
     * The logins of some files.
     *
     * @param files the first with a login for the registry is used; missing files are skipped
     * @param environment the environment of credential helpers
     */
    public DockerConfig(List<Path> files, Map<String, String> environment) {
        this.files = List.copyOf(files);
        this.environment = Map.copyOf(environment);
    }

    /** The files that docker, podman and skopeo use. */
    public static DockerConfig usual(Map<String, String> environment, Path home) {
        return usual(environment, home, RUNTIME_DIRECTORIES);
    }

    /** @param runtime has a directory for each user without XDG_RUNTIME_DIR, such as root */
    static DockerConfig usual(Map<String, String> environment, Path home, Path runtime) {
        Stream<Path> explicit = folder(environment, "REGISTRY_AUTH_FILE").stream();
        Stream<Path> podman = Stream.of(
                        folder(environment, "XDG_RUNTIME_DIR").map(directory -> directory.resolve("containers")),
                        userId().map(runtime::resolve),
                        Optional.of(folder(environment, "XDG_CONFIG_HOME")
                                .orElse(home.resolve(".config"))
                                .resolve("containers")))
                .flatMap(Optional::stream)
                .map(directory -> directory.resolve("auth.json"));
        Stream<Path> docker = Stream.of(folder(environment, "DOCKER_CONFIG")
                .orElse(home.resolve(".docker"))
                .resolve("config.json"));
        return new DockerConfig(
                Stream.of(explicit, podman, docker).flatMap(each -> each).toList(), environment);
    }

    private static Optional<Path> folder(Map<String, String> environment, String variable) {
        return Optional.ofNullable(environment.get(variable))
                .filter(value -> !value.isEmpty())
                .map(Path::of);
    }

    private static Optional<String> userId() {
        try {
            return Optional.of(
                    Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString());
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return Optional.empty(); // not Linux, so there is no such directory
        }
    }

    public Optional<Credentials> find(RegistryAddress registry) {
        for (Path file : files) {
            if (Files.isRegularFile(file)) {
                Tree config = JsonReader.read(file.toString(), bytes(file));
                Optional<Credentials> found = login(config, registry);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The login for a registry in the text of such a file. Credential helpers are not run.
     *
     * @param file its name in messages
     */
    public static Optional<Credentials> in(String file, byte[] json, RegistryAddress registry) {
        return written(JsonReader.read(file, json), registry);
    }

    private static Optional<Credentials> written(Tree config, RegistryAddress registry) {
        return bestKey(config.tree("auths").keys().stream().sorted().toList(), registry)
                .map(key -> config.requiredTree("auths").requiredTree(key))
                .map(entry -> credentials(config.toString(), entry))
                .filter(login -> !login.user().isEmpty() || login.isIdentityToken()); // some entries have no login
    }

    /** The login from the credential helper of this registry or of all registries; otherwise the one in the file. */
    private Optional<Credentials> login(Tree config, RegistryAddress registry) {
        Optional<Credentials> written = written(config, registry);
        Optional<String> own =
                bestKey(config.tree("credHelpers").keys().stream().sorted().toList(), registry);
        Optional<String> name = own.flatMap(
                        key -> config.requiredTree("credHelpers").text(key))
                .or(() -> config.text("credsStore"))
                .filter(text -> !text.isEmpty());
        if (name.isEmpty()) {
            return written;
        }
        Optional<String> entry =
                bestKey(config.tree("auths").keys().stream().sorted().toList(), registry);
        String usual = registry.isDockerHub() ? DOCKER_HUBS_LOGIN : registry.host();
        String server =
                entry.or(() -> own.filter(key -> !registry.isDockerHub())).orElse(usual);
        try {
            return new CredentialHelper(name.get(), environment).login(server).or(() -> written);
        } catch (BundleFailure e) {
            // A helper for all registries is called even for registries that need no login.
            boolean isNeeded = written.isEmpty() && (own.isPresent() || entry.isPresent());
            if (isNeeded) {
                throw e;
            }
            return written;
        }
    }

    /** Podman's files can have logins for paths: the longest match is used. */
    private static Optional<String> bestKey(List<String> keys, RegistryAddress registry) {
        String wanted = registry.toString();
        return keys.stream()
                .filter(key -> (wanted + "/").matches(pattern(bare(key)) + "/.*"))
                .max(Comparator.comparingInt(key -> bare(key).length()));
    }

    /** In pull secrets, {@code *.example.com} matches every host with one more label, as in the kubelet. */
    private static String pattern(String key) {
        return Arrays.stream(key.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("[^./:]*"));
    }

    private static String bare(String key) {
        String place =
                key.replaceFirst(SCHEME, "").replaceFirst("/v[12]/?$", "").replaceFirst("/+$", "");
        int slash = place.indexOf('/');
        return slash < 0
                ? RegistryAddress.inImageNames(place)
                : RegistryAddress.inImageNames(place.substring(0, slash)) + place.substring(slash);
    }

    private static Credentials credentials(String file, Tree entry) {
        String identityToken = entry.text("identitytoken").orElse("");
        Optional<String> auth = entry.text("auth").filter(text -> !text.isEmpty());
        if (auth.isEmpty()) {
            return new Credentials(
                    entry.text("username").orElse(""), entry.text("password").orElse(""), identityToken);
        }
        String decoded = decoded(file, auth.get());
        int colon = decoded.indexOf(':');
        if (colon < 0) {
            throw damaged(file);
        }
        return new Credentials(decoded.substring(0, colon), decoded.substring(colon + 1), identityToken);
    }

    private static String decoded(String file, String auth) {
        try {
            return new String(Base64.getDecoder().decode(auth), UTF_8).replaceFirst("\u0000+$", "");
        } catch (IllegalArgumentException e) {
            throw damaged(file);
        }
    }

    private static BundleFailure damaged(String file) {
        return BundleFailure.badInput(
                "%s has an auth that is not base64 of USER:PASSWORD; log in again".formatted(file));
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw BundleFailure.environment("%s cannot be read; check its permissions".formatted(file), e);
        }
    }
}
