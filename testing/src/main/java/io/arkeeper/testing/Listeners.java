package io.arkeeper.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The listening TCP sockets of this process, from Linux's tables. */
public final class Listeners {

    private static final Path SELF = Path.of("/proc/self");
    private static final String LISTEN = "0A"; // TCP_LISTEN of include/net/tcp_states.h

    private Listeners() {}

    public static Set<InetSocketAddress> ofThisProcess() {
        try (Stream<Path> descriptors = Files.list(SELF.resolve("fd"))) {
            List<String> open = descriptors.map(Listeners::target).toList();
            Set<InetSocketAddress> found = new HashSet<>();
            for (Path table : List.of(SELF.resolve("net/tcp"), SELF.resolve("net/tcp6"))) {
                for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                    String[] columns = line.strip().split(" +", -1);
                    if (columns[3].equals(LISTEN) && open.contains("socket:[" + columns[9] + "]")) {
                        found.add(address(columns[1]));
                    }
                }
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return "closed meanwhile";
        }
    }

    /** @param local {@code 0100007F:1F90}: the address as words in the machine's byte order, and the port */
    private static InetSocketAddress address(String local) throws IOException {
        String[] parts = local.split(":", 2);
        ByteBuffer bytes = ByteBuffer.allocate(parts[0].length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < parts[0].length(); at += 8) {
            bytes.putInt(HexFormat.fromHexDigits(parts[0], at, at + 8));
        }
        return new InetSocketAddress(InetAddress.getByAddress(bytes.array()), HexFormat.fromHexDigits(parts[1]));
    }
}
