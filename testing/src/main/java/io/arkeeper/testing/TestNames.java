package io.arkeeper.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** The DNS of the members in a test: a hosts file of this process's own, which {@link TestResolver} reads. */
public final class TestNames {

    public static final Path FILE = begin();

    private TestNames() {}

    private static Path begin() {
        try {
            Path file = Files.createTempFile("hosts-", ".txt");
            file.toFile().deleteOnExit();
            TestResolver.use(file);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The name of the pod {@code zk-ORDINAL}. */
    public static String host(int ordinal) {
        return "zk-%d.zk-headless.test.svc.cluster.local".formatted(ordinal);
    }

    /** Adds a name to those of {@link #lead}, and waits until lookups find it. */
    public static void add(String address, String host) throws IOException {
        Files.writeString(FILE, address + " " + host + "\n", StandardOpenOption.APPEND);
        awaitLookup(address, host);
    }

    private static void awaitLookup(String address, String host) {
        await("lookups find the new address of " + host)
                .atMost(Duration.ofSeconds(10))
                .ignoreExceptions()
                .until(() -> InetAddress.getByName(host).getHostAddress().equals(address));
    }

    /** Gives {@code zk-0}, {@code zk-1} … these addresses, and waits until lookups find them. */
    public static void lead(String... addresses) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int ordinal = 0; ordinal < addresses.length; ordinal++) {
            lines.append(addresses[ordinal]).append(' ').append(host(ordinal)).append('\n');
        }
        Files.writeString(FILE, lines);
        for (int ordinal = 0; ordinal < addresses.length; ordinal++) {
            awaitLookup(addresses[ordinal], host(ordinal));
        }
    }
}
