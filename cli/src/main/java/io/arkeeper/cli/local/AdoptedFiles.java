package io.arkeeper.cli.local;

import io.arkeeper.core.adopt.OldServers;
import io.arkeeper.core.io.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What {@code adopt --local} leaves for later commands. */
public record AdoptedFiles(Path directory) {

    private static final String VALUES = "values.yaml";
    private static final String SERVERS = "servers";

    /** Whether {@code adopt} has created the ensemble. */
    public boolean exist() {
        return Files.exists(directory);
    }

    /** YAML that each start uses below the user's values. */
    public String values() throws IOException {
        return read(VALUES).orElse("{}\n");
    }

    public void writeValues(String yaml) throws IOException {
        write(VALUES, yaml);
    }

    /** The servers that the members have followed. */
    public Optional<OldServers> servers() throws IOException {
        return read(SERVERS).map(OldServers::parse);
    }

    public void writeServers(OldServers servers) throws IOException {
        write(SERVERS, servers.text() + "\n");
    }

    private Optional<String> read(String name) throws IOException {
        Path file = directory.resolve(name);
        return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }

    private void write(String name, String text) throws IOException {
        AtomicFile.writePrivate(Files.createDirectories(directory).resolve(name), text);
    }
}
