package io.arkeeper.cli.operation.adopt;

import io.arkeeper.bundle.TextFile;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldServers;
import io.arkeeper.core.adopt.OldSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Old servers that are no StatefulSet of the namespace, as the user describes them.
 *
 * @param servers as in their zoo.cfg
 * @param config the zoo.cfg of one of them
 */
public record OutsideServers(Optional<String> servers, Optional<Path> config) {

    private static final int USUAL_CLIENT_PORT = 2181;
    private static final int HIGHEST_PORT = 65535;

    public OldSettings settings() {
        Properties keys = new Properties();
        if (config.isPresent()) {
            try {
                keys.load(new StringReader(TextFile.read(config.get())));
            } catch (IOException | IllegalArgumentException e) {
                throw new InvalidSetting("%s cannot be read (%s); check the path given with --old-config"
                        .formatted(config.get(), e.getClass().getSimpleName()));
            }
        }
        return new OldSettings(keys.stringPropertyNames().stream()
                .collect(Collectors.toMap(key -> key.replaceFirst("^-D", ""), keys::getProperty, (first, _) -> first)));
    }

    /** For members that resolve the servers' names themselves. */
    public FollowOrder orderByName(OldSettings settings) {
        OldServers old = OldServers.parse(servers.orElseThrow(
                () -> new InvalidSetting("the old servers are missing; add --servers \"1=HOST:2888:3888,2=…,3=…\"")));
        Optional<String> obstacle = settings.obstacle();
        if (obstacle.isPresent()) {
            throw new InvalidSetting(obstacle.get() + ". Nothing was changed");
        }
        return new FollowOrder(old, OldCredentialFiles.read(settings, this::read), Map.of());
    }

    /** With the addresses that the names have on this machine. */
    FollowOrder order(OldSettings settings) {
        FollowOrder order = orderByName(settings);
        Map<String, String> addresses = new HashMap<>();
        order.servers()
                .all()
                .forEach(server -> address(server.host()).ifPresent(found -> addresses.put(server.host(), found)));
        return new FollowOrder(order.servers(), order.credentials(), addresses);
    }

    /** Where a server takes clients: as its entry in the list says, or the configuration, or at the usual port. */
    public InetSocketAddress clientAddress(long id, OldSettings settings) {
        String list = servers.orElseThrow();
        String host = OldServers.parse(list).all().stream()
                .filter(server -> server.id() == id)
                .findFirst()
                .orElseThrow()
                .host();
        int port = Pattern.compile("(?<![0-9])" + id + "\\s*=\\s*([^\\s,，]+)")
                .matcher(list)
                .results()
                .findFirst()
                .flatMap(entry -> new OldSettings(Map.of("server." + id, entry.group(1))).clientPort(id))
                .or(() -> settings.clientPort(id))
                .map(OldSettings.ClientPort::number)
                .filter(number -> number <= HIGHEST_PORT)
                .orElse(USUAL_CLIENT_PORT);
        return InetSocketAddress.createUnresolved(host.replaceAll("[\\[\\]]", ""), port);
    }

    private byte[] read(String path) throws IOException {
        try (InputStream in = Files.newInputStream(config.orElseThrow().resolveSibling(path))) {
            return in.readNBytes(FollowOrder.LONGEST);
        }
    }

    /** The name of a lost server may not resolve any more. */
    private static Optional<String> address(String host) {
        return Optional.ofNullable(new InetSocketAddress(host, 0).getAddress()).map(InetAddress::getHostAddress);
    }
}
