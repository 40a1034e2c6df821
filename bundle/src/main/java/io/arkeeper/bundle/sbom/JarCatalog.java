package io.arkeeper.bundle.sbom;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.oci.Digest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Finds the group and licence of a jar by its name, because many jars do not contain them in a standard form. */
final class JarCatalog {

    private static final Pattern FILE = Pattern.compile("(.+?)(?:-([0-9][^/]*?))?(?:-linux_amd64)?[.]jar");

    private static final String UNKNOWN = "unknown";

    // htm's preact/standalone.module.js names no version of Preact. Find it by comparing the code with Preact's
    // releases.
    private static final Map<String, String> PREACT_IN = Map.of("htm-3.1.1.jar", "10.5.14");

    private final Map<String, Entry> entries;

    private record Entry(String group, String licence) {
        /** Jars of these groups only wrap a package of npm, and advisories name that package. */
        String purlPrefix() {
            return List.of("org.mvnpm", "org.webjars.npm").contains(group) ? "npm" : "maven/" + group;
        }
    }

    private JarCatalog(Map<String, Entry> entries) {
        this.entries = entries;
    }

    static JarCatalog read() throws IOException {
        Map<String, Entry> entries = new HashMap<>();
        try (InputStream in = JarCatalog.class.getResourceAsStream("jars.txt")) {
            if (in == null) {
                throw new IllegalStateException("the build left out the resource jars.txt");
            }
            new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" ", 3))
                    .forEach(words -> entries.put(words[0], new Entry(words[1], words[2])));
        }
        return new JarCatalog(entries);
    }

    Component component(String fileName, byte[] jar, String place) throws IOException {
        Matcher matcher = FILE.matcher(fileName);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(fileName + " is not a jar");
        }
        String name = matcher.group(1);
        String version = matcher.group(2) == null ? ownVersion(name, jar) : matcher.group(2);
        Optional<Entry> entry = entry(name, version);
        return new Component(
                entry.map(Entry::group),
                name,
                version,
                "pkg:%s/%s@%s".formatted(entry.map(Entry::purlPrefix).orElse("generic"), name, version),
                entry.map(found -> List.of(found.licence())).orElse(List.of()),
                Optional.of(Digest.of(jar)),
                new TreeSet<>(List.of(place)));
    }

    /** What a jar has a copy of. */
    static List<Component> within(String fileName, String place) {
        return Optional.ofNullable(PREACT_IN.get(fileName))
                .map(version -> new Component(
                        Optional.empty(),
                        "preact",
                        version,
                        "pkg:npm/preact@" + version,
                        List.of("MIT"),
                        Optional.empty(),
                        new TreeSet<>(List.of(place))))
                .stream()
                .toList();
    }

    /** Prefers an entry with the major version: Jackson 3 has another group than Jackson 2. */
    private Optional<Entry> entry(String name, String version) {
        String major = version == null ? "" : version.replaceFirst("[.].*", "");
        return Optional.ofNullable(entries.get(name + "-" + major)).or(() -> Optional.ofNullable(entries.get(name)));
    }

    /** The version that Maven wrote into a jar, for jars without a version in the name. */
    private static String ownVersion(String name, byte[] jar) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().endsWith("/" + name + "/pom.properties")) {
                    Properties properties = new Properties();
                    properties.load(zip);
                    return properties.getProperty("version", UNKNOWN);
                }
            }
        }
        return UNKNOWN;
    }
}
