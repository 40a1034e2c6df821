package io.arkeeper.member.disk;

import static io.arkeeper.member.disk.DiskPaths.DYNAMIC;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/** ZooKeeper's configuration: the static {@code zoo.cfg}, and one file for each version of the ensemble's. */
public final class ConfigFiles {

    private final DiskPaths paths;
    private volatile Optional<String> zooCfg = Optional.empty();

    ConfigFiles(DiskPaths paths) {
        this.paths = paths;
    }

    /** The committed configuration with the highest version; ZooKeeper keeps one file for each. */
    Optional<EnsembleConfig> newest() {
        return VolumeFiles.list(paths.conf(), DYNAMIC).stream()
                .filter(file -> version(file).isPresent())
                .max(Comparator.comparingLong(file -> version(file).orElseThrow()))
                .map(file -> EnsembleConfig.parse(
                        version(file).orElseThrow(), VolumeFiles.read(file).orElse("")))
                .filter(config -> !config.voters().isEmpty());
    }

    private static Optional<Long> version(Path file) {
        String hex = file.getFileName().toString().substring(DYNAMIC.length());
        return hex.matches("[0-9a-f]{1,16}") ? Optional.of(Long.parseUnsignedLong(hex, 16)) : Optional.empty();
    }

    void write(EnsembleConfig config) throws IOException {
        DurableFile.replace(paths.dynamicConfig(config), config.text());
    }

    /** Deletes each configuration whose version is higher, because the next start would take it. */
    void dropAfter(EnsembleConfig config) throws IOException {
        for (Path file : VolumeFiles.list(paths.conf(), DYNAMIC)) {
            if (version(file).filter(version -> version > config.version()).isPresent()) {
                Files.delete(file);
            }
        }
    }

    /** Deletes a proposed change, to which no member is left that could agree. */
    void dropProposed() throws IOException {
        Files.deleteIfExists(paths.proposedConfig());
    }

    /** Writes the static configuration, which is the same at every start unless the chart's values changed. */
    public void writeZooCfg(String text) {
        DiskFailures.writing(paths.root(), () -> DurableFile.replace(paths.zooCfg(), text));
        zooCfg = Optional.of(text);
    }

    /**
     * Writes the files again if they were deleted while the server ran. Otherwise ZooKeeper stores no later
     * configuration, and the next start takes the voters of the values.
     */
    void restore(EnsembleConfig committed) throws IOException {
        Optional<String> text = zooCfg.filter(_ -> Files.isDirectory(paths.dataDir()));
        if (text.isPresent() && (Files.notExists(paths.zooCfg()) || Files.notExists(paths.dynamicConfig(committed)))) {
            DurableFile.createFolders(paths.conf());
            if (Files.notExists(paths.zooCfg())) {
                DurableFile.replace(paths.zooCfg(), text.get());
            }
            write(committed);
        }
    }
}
