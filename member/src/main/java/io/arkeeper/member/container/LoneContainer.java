package io.arkeeper.member.container;

import io.arkeeper.core.ControlToken;
import io.arkeeper.core.InvalidSettings;
import io.arkeeper.core.Ports;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.common.Loopback;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.config.SettingsReader;
import io.arkeeper.member.disk.LoneRecovery;
import io.arkeeper.member.names.KnownAddresses;
import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.member.storage.DurableFile;
import java.io.IOException;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the settings of a member that runs without the chart, as the only server of its ensemble. */
public final class LoneContainer {

    private static final Logger LOG = LoggerFactory.getLogger(LoneContainer.class);
    private static final String DATA = "ARKEEPER_DATA";
    private static final String TXN_LOG = "ARKEEPER_TXN_LOG";
    private static final String BYTE_ORDER_MARK = "^\\xEF\\xBB\\xBF"; // of UTF-8; it would become part of the first key

    private final Map<String, String> environment;
    private final Path root;
    private final IntPredicate isFree;
    private final List<String> problems = new ArrayList<>();

    /** @param root of the container's file system */
    public LoneContainer(Map<String, String> environment, Path root) {
        this(environment, root, LoneContainer::canBind);
    }

    /** @param isFree whether no other program uses a port */
    LoneContainer(Map<String, String> environment, Path root, IntPredicate isFree) {
        this.isFree = isFree;
        this.environment = new HashMap<>(environment);
        this.environment.entrySet().removeIf(entry -> ImageSetting.isServiceLink(entry.getKey(), entry.getValue()));
        this.environment.keySet().removeAll(LoneRecovery.VARIABLES); // no settings, and unknown in a pod
        this.root = root;
    }

    /** False at any sign of the chart: its pod with a broken configuration must fail, and not serve alone. */
    public boolean applies() {
        return Stream.of("ARKEEPER_POD_NAME", "ARKEEPER_NAMESPACE", "ARKEEPER_CONFIG", DATA, TXN_LOG)
                        .noneMatch(environment::containsKey)
                && Files.isDirectory(root.resolve("etc/arkeeper")) // of the image: a host's folders are not taken over
                && !Files.exists(root.resolve("etc/arkeeper/member.properties"));
    }

    /**
     * Also makes the member's own folder, and tells the resolver and the image's scripts where the member listens.
     *
     * @throws InvalidSettings with every problem of the settings
     * @throws io.arkeeper.member.common.MemberFailure where the volumes cannot be used
     */
    public MemberSettings prepare() {
        Translation given = new Translation(
                allSettings(), ManagementFactory.getRuntimeMXBean().getInputArguments());
        given.warnings().forEach(LOG::warn);
        Map<String, String> properties = withFreePorts(given);
        problems.addAll(given.problems());
        try {
            new SettingsReader(environment).readAlone(properties); // before the volumes, to report all problems at once
        } catch (InvalidSettings e) {
            e.problems().forEach(problem -> problems.add(given.inUsersWords(problem)));
        }
        if (!problems.isEmpty()) {
            throw new InvalidSettings(problems);
        }
        useFolders(given);
        MemberSettings settings = new SettingsReader(environment).readAlone(properties);
        KnownAddresses.OF_PROCESS.put(
                settings.topology().host(settings.identity().id()), Loopback.ADDRESS);
        tellScripts(settings.topology().ports().client());
        return settings;
    }

    /** The variables, and a {@code zoo.cfg} where the official image or Bitnami's would read one. */
    private List<ImageSetting> allSettings() {
        List<ImageSetting> all = new ArrayList<>(ImageSetting.allIn(environment));
        String official =
                new Translation(all, List.of()).value(Translation.CONF_DIR).orElse("/conf");
        for (String folder : new TreeSet<>(List.of(official, "/opt/bitnami/zookeeper/conf"))) {
            Path file = path(folder).resolve("zoo.cfg");
            if (Files.notExists(file)) {
                continue;
            }
            Properties keys = new Properties();
            try {
                // Latin-1, as for ZooKeeper, so comments may have any encoding.
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                if (text.contains("\0")) {
                    problems.add("%s has zero bytes, as UTF-16 has; save it as UTF-8".formatted(file));
                    continue;
                }
                keys.load(new StringReader(text.replaceFirst(BYTE_ORDER_MARK, "")));
            } catch (IOException | IllegalArgumentException e) {
                problems.add("%s cannot be read (%s); make it readable, or remove its mount".formatted(file, e));
            }
            new TreeSet<>(keys.stringPropertyNames())
                    .forEach(key -> all.add(ImageSetting.ofKey(file.toString(), key, keys.getProperty(key))));
        }
        return all;
    }

    /** No client needs these ports, and the container may share its network with other programs. */
    private Map<String, String> withFreePorts(Translation given) {
        Map<String, String> properties = given.properties();
        properties.remove(Translation.HTTP_PORT, "0");
        Ports usual = Ports.DEFAULT;
        Map<String, Integer> ports = new TreeMap<>(Map.of(
                "serverPort", usual.quorum(), "leaderElectionPort", usual.election(), "controlPort", usual.control()));
        ports.put(Translation.HTTP_PORT, usual.http());
        ports.forEach((key, first) -> IntStream.range(first, first + 100)
                .filter(port -> !properties.containsValue(Integer.toString(port)) && isFree.test(port))
                .findFirst()
                .ifPresent(port -> properties.putIfAbsent(key, Integer.toString(port))));
        return properties;
    }

    static boolean canBind(int port) {
        try (ServerSocket _ = new ServerSocket(port)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void useFolders(Translation given) {
        Optional<Path> data = given.value(Translation.DATA_DIR).map(this::path);
        Optional<Path> logs = given.value(Translation.LOG_DIR).map(this::path);
        try {
            DataFolders folders = new DataFolders(root, mounts(), data, logs);
            DataFolders.Choice choice = folders.choose();
            if (folders.hasFormerMountPoints()) {
                LOG.warn(
                        "/var/lib/zookeeper has no data; if Confluent's image used it, they are in anonymous volumes: see docs/container.md");
            }
            LOG.info(
                    "runs as one server, with snapshots in {} and transaction logs in {}",
                    choice.data(),
                    choice.logs());
            if (choice.isEmpty()) {
                LOG.warn("found no data, and begins with an empty tree in {}", choice.data());
                DurableFile.createFolders(choice.logs());
            }
            for (Path volume : folders.unusedVolumes(choice)) {
                LOG.warn(
                        "the volume at {} is not used; a new container keeps the data only if it gets the volume of {}",
                        volume,
                        choice.data());
            }
            folders.unmountedHalf(choice)
                    .ifPresent(folder -> LOG.warn(
                            "{} holds a part of the data, which a new container may not get; copy it to a named volume",
                            folder));
            choice.unused().forEach(folder -> LOG.warn("{} holds other data of ZooKeeper, which are not used", folder));
            Stream.of(
                            data.filter(named -> !named.equals(choice.data())),
                            logs.filter(named -> !named.equals(choice.logs())))
                    .flatMap(Optional::stream)
                    .forEach(named -> LOG.warn("{} is not used: the data are elsewhere, or it is on no volume", named));
            Path own = DurableFile.createFolders(choice.data().resolve(DatabaseLocator.OWN_FOLDER));
            environment.put(DATA, own.toString());
            // Without a token, each program in the same network could make itself the superuser.
            environment.putIfAbsent(
                    ControlToken.VARIABLE, own.resolve("control-token").toString());
            if (!choice.logs().equals(choice.data())) {
                environment.put(TXN_LOG, choice.logs().toString());
            }
        } catch (IOException e) {
            throw DiskFailures.of(data.orElse(root), e);
        }
    }

    private Mounts mounts() throws IOException {
        byte[] mountInfo = Files.readAllBytes(root.resolve("proc/self/mountinfo"));
        return Mounts.parse(new String(mountInfo, StandardCharsets.UTF_8), root);
    }

    private Path path(String inContainer) {
        return root.resolve(inContainer.replaceFirst("^/+", "")).normalize();
    }

    /** For zkEnv.sh. The folder is writable also on a read-only root, and the containers of a pod share it. */
    private void tellScripts(int clientPort) {
        try {
            Path container = Files.readSymbolicLink(root.resolve("proc/self/ns/mnt"));
            Files.writeString(root.resolve("dev/shm/arkeeper-" + container), clientPort + "\n");
        } catch (IOException e) {
            LOG.warn(
                    "the health check and zkCli.sh cannot be told the client port ({}); set ZK_CLIENT_PORT",
                    e.toString());
        }
    }
}
