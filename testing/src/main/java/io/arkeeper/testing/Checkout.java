package io.arkeeper.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The absolute paths of the checkout that is tested. Maven, an IDE and the benchmarks all find them in this way. */
public final class Checkout {

    private static final String CHART = "charts/zookeeper";

    private Checkout() {}

    /** Above this class; or above the working folder, where the class comes from Maven's repository. */
    public static Path root() {
        Path classes = Path.of(URI.create(Checkout.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        Path working = Path.of("").toAbsolutePath();
        return Stream.of(classes, working)
                .flatMap(start -> Stream.iterate(start, Objects::nonNull, Path::getParent))
                .filter(folder -> Files.isDirectory(folder.resolve(CHART)) && Files.exists(folder.resolve("pom.xml")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "%s is not in a checkout of Arkeeper; run the test in its module's folder".formatted(working)));
    }

    public static Path chart() {
        return root().resolve(CHART);
    }

    /** The member's distribution, with its tools. Fails if it is not built. */
    public static Path member() {
        return distribution("member", "arkeeper-member-tools");
    }

    /** The command's distribution. Fails if it is not built. */
    public static Path cli() {
        return distribution("cli", "arkeeper-cli");
    }

    /** One for all modules, so that the packages of images are fetched once. */
    public static Path imageCache() {
        return root().resolve("bundle/target/image-cache");
    }

    public static String version() {
        return inPom("version");
    }

    /** The tag of the image, which is the chart's {@code appVersion}. */
    public static String imageTag() {
        return zooKeeperVersion() + "-" + version();
    }

    public static String zooKeeperVersion() {
        return inPom("version.zookeeper");
    }

    private static Path distribution(String module, String lastJar) {
        Path distribution = root().resolve(module).resolve("target/dist");
        Path jar = distribution.resolve("lib/%s-%s.jar".formatted(lastJar, version()));
        if (!Files.exists(jar)) {
            throw new IllegalStateException("This test needs %s, which is not built; run in %s: mvn package -DskipTests"
                    .formatted(jar, root()));
        }
        return distribution;
    }

    /** The first element of that name in the root POM. */
    private static String inPom(String element) {
        Path pom = root().resolve("pom.xml");
        try {
            Matcher found = Pattern.compile(Pattern.quote("<" + element + ">") + "([^<]+)")
                    .matcher(Files.readString(pom));
            if (!found.find()) {
                throw new IllegalStateException("%s has no <%s>".formatted(pom, element));
            }
            return found.group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
