package io.arkeeper.member.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.application.Applications;
import io.arkeeper.core.auth.Passwords;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.server.credentials.EnforcedApplications;
import io.arkeeper.member.server.credentials.Reloadable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The applications that this member enforces, and their passwords. They are those of its own ConfigMap, so they count from its
 * first client on, and the removed ones that the ensemble has stored. Thread-safe.
 */
public final class KnownApplications implements EnforcedApplications {

    private static final Logger LOG = LoggerFactory.getLogger(KnownApplications.class);
    private static final Passwords NO_PASSWORDS = new Passwords(new TreeMap<>());

    private final Reloadable<Applications> declared;
    private final Reloadable<Passwords> passwords;
    private String storedText = "";
    private volatile Applications stored = Applications.NONE;
    private volatile Applications current;

    private KnownApplications(Supplier<Applications> declared, Supplier<Passwords> passwords) {
        this.declared = Reloadable.open("applications", declared);
        this.passwords = Reloadable.open("passwords of applications", NO_PASSWORDS, passwords);
        this.current = this.declared.get();
    }

    /**
     * Passwords that cannot be used do not keep the member from starting, because the other clients need it.
     *
     * @param config where the ConfigMap is mounted
     * @param secret where the Secret with the passwords is mounted; it may be empty
     * @throws InvalidSetting if the applications cannot be used
     */
    static KnownApplications open(Path config, Optional<Path> secret) {
        return new KnownApplications(
                () -> read(config.resolve(Applications.FILE)),
                () -> secret.filter(Files::exists)
                        .map(directory -> new MountedKeys(directory).read())
                        .filter(keys -> !keys.isEmpty())
                        .map(Passwords::parse)
                        .orElse(NO_PASSWORDS));
    }

    /** None if the file does not exist. */
    private static Applications read(Path file) {
        try {
            return Files.notExists(file) ? Applications.NONE : parse(Files.readString(file));
        } catch (IOException | RuntimeException e) {
            throw new InvalidSetting(
                    "%s cannot be read (%s); correct the value applications".formatted(file, e.getMessage()));
        }
    }

    private static Applications parse(String text) throws IOException {
        return Tree.strict(JSON.std.mapFrom(text)).as(Applications.class);
    }

    @Override
    public Applications current() {
        return current;
    }

    /** What {@link Applications#ZNODE} had when it was last read. */
    public Applications stored() {
        return stored;
    }

    @Override
    public synchronized void readStored(Supplier<byte[]> znode) {
        String text = new String(znode.get(), UTF_8);
        if (!text.equals(storedText)) {
            storedText = text;
            try {
                stored = text.isEmpty() ? Applications.NONE : parse(text);
            } catch (IOException | RuntimeException e) {
                LOG.error("ignores {}, which cannot be read: {}", Applications.ZNODE, e.getMessage());
            }
            combine();
        }
    }

    /** Call it after the {@link #reloadables} were read again. */
    synchronized void combine() {
        current = declared.get().remembering(stored);
    }

    List<Reloadable<?>> reloadables() {
        return List.of(declared, passwords);
    }

    /** A password whose name no application has does not count. It would be that of a client that nothing confines. */
    @Override
    public Map<String, String> passwords() {
        Applications known = current;
        return passwords.get().byUser().entrySet().stream()
                .filter(login -> known.hasLogin(login.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
