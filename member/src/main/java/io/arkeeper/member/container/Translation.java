package io.arkeeper.member.container;

import io.arkeeper.core.Limits;
import io.arkeeper.core.OwnedKeys;
import io.arkeeper.member.container.ImageSetting.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the settings of other images into the keys of {@code member.properties}.
 *
 * <p>Each setting takes effect, or gives a warning, or is a problem. Problems are several servers, a protection, and two
 * values for one key.
 */
final class Translation {

    /** Not keys of {@code member.properties}; see {@link #value}. */
    static final String DATA_DIR = "dataDir";

    static final String LOG_DIR = "dataLogDir";
    static final String CONF_DIR = "confDir";
    static final String CLIENT_PORT = "clientPort";
    static final String HTTP_PORT = "httpPort";

    private static final String REQUEST_BYTES = "limits.requestBytes";
    private static final String CHART = "install the chart, or run 'arkeeper up'";

    /** By {@link ImageSetting#id}. */
    private static final Map<String, String> KEYS = keys(
            DATA_DIR + " datadir",
            LOG_DIR + " datalogdir",
            CONF_DIR + " confdir",
            CLIENT_PORT + " clientport portnumber port",
            HTTP_PORT + " adminserverport adminserverportnumber",
            "tickTimeMs ticktime",
            "clientCnxns maxclientcnxns",
            "snapRetain autopurgesnapretaincount autopurgeretaincount",
            "purgeHours autopurgepurgeinterval autopurgeinterval",
            "logLevel loglevel log4jrootloglevel log4jprop",
            "auditLog auditenable",
            "mntrLabels mntrlabels",
            "limits.connections maxcnxns",
            "limits.words 4lwcommandswhitelist",
            "limits.outstandingRequests globaloutstandinglimit",
            REQUEST_BYTES + " jutemaxbuffer",
            "zooCfg.minSessionTimeout minsessiontimeout",
            "zooCfg.maxSessionTimeout maxsessiontimeout",
            "zooCfg.preAllocSize preallocsize",
            "zooCfg.snapCount snapcount",
            "zooCfg.forceSync forcesync",
            "zooCfg.fsync.warningthresholdms fsyncwarningthresholdms",
            "zooCfg.DigestAuthenticationProvider.digestAlg digestauthenticationproviderdigestalg");

    /** The beginning of a word in a name, after {@code _}, {@code .} or a lower-case letter. */
    private static final Pattern PROTECTION = Pattern.compile("(^|[_.-]|(?<=[a-z])(?=[A-Z]))(?i:ssl|tls|sasl|auth"
            + "|secure|kerberos|krb5|jaas|keystore|truststore|password|users|super|unification)");

    /** The end of a server's line, {@code ;[ADDRESS:]PORT}. Bitnami and Confluent also separate servers by semicolons. */
    private static final Pattern CLIENT_ADDRESS =
            Pattern.compile(";(?:([^\\s,;:]+|\\[[^\\]]*\\]):)?(\\d+)(?=[\\s,;]|$)");

    private final List<String> jvmOptions;
    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, String> sources = new HashMap<>();
    private final Set<String> serverKeys = new TreeSet<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** @param jvmOptions those that this JVM was started with */
    Translation(List<ImageSetting> settings, List<String> jvmOptions) {
        this.jvmOptions = jvmOptions;
        settings.forEach(this::translate);
        if (serverKeys.size() > 1) {
            refuseEnsemble(String.join(", ", serverKeys));
        }
        if (jvmOptions.stream().anyMatch(option -> option.startsWith("-Djava.security.auth.login.config"))) {
            refuseProtection("the JVM's option -Djava.security.auth.login.config");
        }
    }

    /** @param lines each with a key, and the ids that stand for it */
    private static Map<String, String> keys(String... lines) {
        Map<String, String> keys = new HashMap<>();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            Stream.of(words).skip(1).forEach(id -> keys.put(id, words[0]));
        }
        return Map.copyOf(keys);
    }

    private void translate(ImageSetting setting) {
        switch (setting.kind()) {
            case OPTION -> option(setting);
            case UNRELATED -> ignore(setting, "this image has no such setting");
            case KEY, VARIABLE -> {
                if (KEYS.containsKey(setting.id())) {
                    put(KEYS.get(setting.id()), setting, converted(KEYS.get(setting.id()), setting));
                } else {
                    withoutKey(setting);
                }
            }
        }
    }

    /** The image's launcher passes on the heap's size, and no option that may be for another version of Java. */
    private void option(ImageSetting setting) {
        Optional<String> heap =
                jvmOptions.stream().filter(option -> option.startsWith("-Xmx")).reduce((earlier, later) -> later);
        if (!heap.equals(Optional.of(setting.value()))) {
            ignore(setting, "put options for the JVM into JDK_JAVA_OPTIONS");
        }
    }

    private String converted(String key, ImageSetting setting) {
        String value = setting.value();
        if (key.equals("snapRetain") && value.matches("[012]")) {
            warnings.add("%s is %s; ZooKeeper keeps at least 3 snapshots".formatted(setting.source(), value));
            return "3";
        }
        return switch (key) {
            case "logLevel" ->
                value.split(",", 2)[0] // ZOO_LOG4J_PROP names appenders too
                        .toUpperCase(Locale.ROOT)
                        .replaceFirst("^(ALL|TRACE)$", "DEBUG")
                        .replaceFirst("^WARNING$", "WARN")
                        .replaceFirst("^(FATAL|OFF)$", "ERROR");
            case "limits.words" ->
                String.join(",", value.toLowerCase(Locale.ROOT).split("[\\s,]+", -1));
            case "auditLog", "mntrLabels" -> value.toLowerCase(Locale.ROOT);
            case REQUEST_BYTES ->
                value.matches("0[xX]\\p{XDigit}{1,8}") ? Long.decode(value).toString() : value;
            default -> value;
        };
    }

    private void withoutKey(ImageSetting setting) {
        switch (setting.id()) {
            case "servers" -> servers(setting);
            case "clientportaddress" -> requireAllAddresses(setting, setting.value());
            case "dynamicconfigfile" -> refuseEnsemble(setting.source());
            case "peertype", "replicas" -> {
                if (!setting.value().matches("(?i)participant|1")) {
                    refuseEnsemble(setting.source());
                }
            }
            case "allowanonymouslogin", "allowemptypassword" -> {
                if (!setting.isOn()) {
                    refuseProtection(setting.source());
                }
            }
            case "myid", "serverid", "initlimit", "synclimit", "standaloneenabled" ->
                ignore(setting, "it has no meaning for one server");
            default -> other(setting);
        }
    }

    private void other(ImageSetting setting) {
        String withoutFile = setting.id().replaceFirst("file$", "");
        if (setting.id().matches("server\\d+")) {
            serverKeys.add(setting.name());
            servers(setting);
        } else if (PROTECTION.matcher(setting.name()).find() && !setting.isOff()) {
            refuseProtection(setting.source());
        } else if (setting.source().endsWith("_FILE")
                && (KEYS.containsKey(withoutFile) || withoutFile.equals("servers"))) {
            problems.add(
                    "%s is not read; set the variable without _FILE to the file's content".formatted(setting.source()));
        } else if (setting.id().matches(".*(admin|prometheus|metricsprovider).*")) {
            ignore(
                    setting,
                    "the server always has /metrics, /readyz and some of the AdminServer's reading commands on its HTTP port");
        } else if (setting.kind() == Kind.KEY && setting.name().matches("[^a-z]*")) {
            ignore(setting, "the keys of zoo.cfg are case-sensitive, as in ZOO_CFG_localSessionsEnabled");
        } else if (setting.kind() == Kind.KEY
                && OwnedKeys.refusal(setting.name()).isEmpty()) {
            put("zooCfg." + setting.name(), setting, setting.value());
        } else {
            ignore(setting, "this image has no such setting");
        }
    }

    /** The one server's name and its ports for other servers do not matter. */
    private void servers(ImageSetting setting) {
        Matcher client = CLIENT_ADDRESS.matcher(setting.value());
        long count = Stream.of(client.replaceAll("").split("[\\s,;]+"))
                .filter(server -> !server.isEmpty())
                .count();
        if (count > 1) {
            refuseEnsemble(setting.source());
        } else if (client.reset().find()) {
            Optional.ofNullable(client.group(1)).ifPresent(address -> requireAllAddresses(setting, address));
            put(CLIENT_PORT, setting, client.group(2));
        }
    }

    private void requireAllAddresses(ImageSetting setting, String address) {
        if (!address.matches("0[.]0[.]0[.]0|\\[?::\\]?")) {
            problems.add(
                    ("%s asks to accept clients only at %s, but the server listens on all addresses of its container;"
                                    + " remove the address, and choose one where you publish the port")
                            .formatted(setting.source(), address));
        }
    }

    private void put(String key, ImageSetting setting, String value) {
        String earlier = values.putIfAbsent(key, value);
        sources.putIfAbsent(key, setting.source());
        if (earlier != null && !earlier.equals(value)) {
            problems.add("%s sets %s to '%s', and %s to '%s'; remove one of them"
                    .formatted(sources.get(key), key, earlier, setting.source(), value));
        }
    }

    private void ignore(ImageSetting setting, String reason) {
        warnings.add("%s is ignored: %s".formatted(setting.source(), reason));
    }

    private void refuseEnsemble(String source) {
        problems.add("%s: this asks for several servers, but a container runs one; for an ensemble, %s"
                .formatted(source, CHART));
    }

    private void refuseProtection(String source) {
        problems.add("%s asks for TLS or authentication, which one container does not give; remove it, or %s"
                .formatted(source, CHART));
    }

    Optional<String> value(String key) {
        return Optional.ofNullable(values.get(key));
    }

    Map<String, String> properties() {
        Map<String, String> properties = new TreeMap<>(values);
        properties.keySet().removeAll(Set.of(DATA_DIR, LOG_DIR, CONF_DIR));
        value(REQUEST_BYTES)
                .filter(bytes ->
                        bytes.matches("\\d{1,10}") && Long.parseLong(bytes) > Limits.DEFAULT.largeRequestBytes())
                .ifPresent(bytes -> properties.put("limits.largeRequestBytes", bytes));
        return properties;
    }

    /** A problem of a key, with the name that the user has written. */
    String inUsersWords(String problem) {
        String key = problem.split(" ", 2)[0];
        return sources.getOrDefault(key.replaceFirst("^extraConfig[.]", "zooCfg."), key)
                + problem.substring(key.length());
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    List<String> problems() {
        return List.copyOf(problems);
    }
}
