package io.arkeeper.bundle.deb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fills a {@link DebDirectory} with apt.
 *
 * <p>apt runs on a state directory of its own, so it needs no root, changes nothing on the machine, and can fetch for
 * another suite or processor than the machine's. The mirror, proxies and credentials are the machine's; its package
 * lists, pins and hooks are not used. apt's checks are not trusted: {@link DebDirectory} repeats them.
 *
 * @param directory the DebDirectory to fill
 * @param suite e.g. {@code trixie}; its updates and security suites are used as well
 * @param mirror replaces the mirror of the machine's sources; the security suite is looked for beside it
 * @param environment more variables for apt, such as {@code APT_CONFIG}
 */
public record AptSource(
        Path directory,
        Path keyring,
        String suite,
        String architecture,
        Optional<String> mirror,
        Map<String, String> environment) {

    private static final long TIMEOUT_MINUTES = 10; // a first update over a slow line

    // Debian's cloud images name a file of mirrors, mirror+file:/etc/apt/mirrors/debian.list.
    private static final Pattern ARCHIVE = Pattern.compile(".*/debian([.]list)?");
    private static final Pattern SECURITY_ARCHIVE =
            Pattern.compile(".*/(debian-security([.]list)?|security[.]debian[.]org)");

    // Settings for the machine's own suite and lists. Only a file can clear a list of hooks.
    private static final String CLEARED_SETTINGS = """
            #clear APT::Default-Release;
            #clear APT::Update;
            """;

    /**
     * Fetches the signed indexes of the suites and replaces existing ones. The security suite comes from the first
     * archive that has it: one in the machine's sources, or the one beside the mirror. It is left out if none has it.
     *
     * @throws BundleFailure if the mirror cannot be read; the existing indexes then stay
     */
    public void update() throws IOException {
        List<String> sources = mirror.isPresent() ? List.of() : machinesSources();
        String archive = mirror.or(() ->
                        sources.stream().filter(ARCHIVE.asMatchPredicate()).findFirst())
                .orElseThrow(
                        () -> BundleFailure.environment(
                                "apt's sources on this machine have no Debian mirror; give one with --debian-mirror, or packages with --debs"));
        List<String> securityArchives = Stream.concat(
                        sources.stream().filter(SECURITY_ARCHIVE.asMatchPredicate()),
                        securityArchiveBeside(archive).stream())
                .distinct()
                .toList();
        Path lists = Files.createDirectories(lists().resolve("partial")).getParent();
        Files.createDirectories(state().resolve("cache/archives/partial"));
        Files.writeString(state().resolve("status"), "");
        fetchIndexes(archive, securityArchives);
        Files.createDirectories(directory);
        deleteIndexes(directory);
        for (Path file : Directories.list(lists, AptSource::isIndex)) {
            Files.move(file, directory.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Fetches package files that the directory lacks. */
    public void download(Collection<PackageRecord> records) throws IOException {
        Path lists = Files.createDirectories(lists().resolve("partial")).getParent();
        for (Path file : Directories.list(directory, AptSource::isIndex)) {
            Files.copy(file, lists.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
        List<String> arguments = new ArrayList<>(List.of("download"));
        records.forEach(record -> arguments.add(record.name() + "=" + record.version()));
        apt(directory, arguments);
    }

    private static boolean isIndex(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith("InRelease") || name.contains("_Packages");
    }

    private static void deleteIndexes(Path folder) throws IOException {
        for (Path file : Directories.list(folder, AptSource::isIndex)) {
            Files.delete(file);
        }
    }

    private Path state() {
        return directory.resolve("apt");
    }

    private Path sourceList() {
        return state().resolve("sources.list");
    }

    private Path lists() {
        return state().resolve("lists");
    }

    private void fetchIndexes(String archive, List<String> securityArchives) throws IOException {
        String suites = line(archive, suite) + line(archive, suite + "-updates");
        for (String security : securityArchives) {
            try {
                fetchIndexes(suites + line(security, suite + "-security"));
                return;
            } catch (BundleFailure _) {
                // Not every mirror has a security archive. A failure of the mirror itself is reported below.
            }
        }
        fetchIndexes(suites);
    }

    /** Mirrors keep {@code debian-security} beside {@code debian}. Without a path, the suffix would name another host. */
    static Optional<String> securityArchiveBeside(String archive) {
        String uri = archive.replaceFirst("/+$", "");
        return uri.matches("[^/]*//[^/]*") ? Optional.empty() : Optional.of(uri + "-security");
    }

    private void fetchIndexes(String sources) throws IOException {
        deleteIndexes(lists()); // apt would keep an earlier index in place of one that it cannot fetch
        Files.writeString(sourceList(), sources);
        apt(state(), List.of("update"));
    }

    private String line(String uri, String suiteName) {
        return "deb [signed-by=%s arch=%s] %s %s main%n".formatted(keyring, architecture, uri, suiteName);
    }

    /** The archives in the machine's sources. Without {@code --no-release-info}, apt omits those it has no list of. */
    private List<String> machinesSources() throws IOException {
        List<String> command = List.of(
                "apt-get",
                "indextargets",
                "--no-release-info",
                "--format",
                "$(REPO_URI)",
                "Created-By: Packages",
                "Component: main");
        return run(directory, command)
                .lines()
                .map(uri -> uri.replaceFirst("/+$", ""))
                .toList();
    }

    private void apt(Path workingDirectory, List<String> arguments) throws IOException {
        Path settings = Files.writeString(state().resolve("apt.conf"), CLEARED_SETTINGS);
        List<String> command =
                new ArrayList<>(List.of("apt-get", "--quiet=2", "--assume-yes", "--config-file", settings.toString()));
        for (String option : List.of(
                "Dir::State=" + state(),
                "Dir::State::lists=" + lists(),
                "Dir::State::status=" + state().resolve("status"),
                "Dir::Cache=" + state().resolve("cache"),
                "Dir::Cache::pkgcache=",
                "Dir::Cache::srcpkgcache=",
                "Dir::Etc::SourceList=" + sourceList(),
                "Dir::Etc::SourceParts=/dev/null",
                "Dir::Etc::Preferences=/dev/null",
                "Dir::Etc::PreferencesParts=/dev/null",
                "APT::Architecture=" + architecture,
                "APT::Architectures::=" + architecture,
                "APT::Sandbox::User=" + System.getProperty("user.name"),
                "APT::Get::List-Cleanup=true",
                "APT::Update::Error-Mode=any", // otherwise an archive that does not respond is only a warning
                "Acquire::Languages=none",
                "Acquire::GzipIndexes=false",
                "Acquire::Retries=3")) {
            command.add("--option");
            command.add(option);
        }
        command.addAll(arguments);
        run(workingDirectory, command);
    }

    private String run(Path workingDirectory, List<String> command) throws IOException {
        Path output = Files.createTempFile("arkeeper-apt-", ".txt");
        try {
            Process process = start(workingDirectory, command, output);
            boolean finished = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            String text = Files.readString(output, UTF_8);
            if (!finished || process.exitValue() != 0) {
                process.destroyForcibly();
                throw BundleFailure.environment("apt could not fetch packages of %s for %s: %s"
                        .formatted(suite, architecture, finished ? lastError(text) : "it did not finish in time"));
            }
            return text;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for apt", e);
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private Process start(Path workingDirectory, List<String> command, Path output) throws IOException {
        Files.createDirectories(workingDirectory);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        builder.environment().put("LC_ALL", "C");
        try {
            return builder.start();
        } catch (IOException e) {
            throw BundleFailure.environment(
                    "apt-get cannot be run on this machine (%s); give a directory with packages by --debs"
                            .formatted(e.getMessage()),
                    e);
        }
    }

    private static String lastError(String text) {
        return text.lines()
                .filter(line -> line.startsWith("E: "))
                .findFirst()
                .orElseGet(() -> text.lines().reduce("no message", (before, line) -> line));
    }
}
