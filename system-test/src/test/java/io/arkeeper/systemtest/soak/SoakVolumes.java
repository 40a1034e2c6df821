package io.arkeeper.systemtest.soak;

import io.arkeeper.systemtest.disk.SmallVolumes;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.power.FileSystem;
import io.arkeeper.systemtest.power.Journal;
import io.arkeeper.systemtest.power.PowerSupply;
import io.arkeeper.systemtest.soak.Fault.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** The members' small volumes: of ext4 where their power can be cut, and otherwise in memory if that is possible. */
final class SoakVolumes implements AutoCloseable {

    private static final int MEBIBYTES = 128;

    private final Optional<SmallVolumes> inMemory;
    private Optional<PowerSupply> power = Optional.empty();

    /** @param missing gets what this machine cannot do */
    SoakVolumes(Map<Need, String> missing) {
        if (!PowerSupply.isAvailable()) {
            missing.put(Need.POWER, "it needs root and loop devices");
        }
        inMemory = PowerSupply.isAvailable() ? Optional.empty() : inMemory(missing);
    }

    private static Optional<SmallVolumes> inMemory(Map<Need, String> missing) {
        try (SmallVolumes trial = new SmallVolumes(MEBIBYTES + "m")) {
            Path directory = Files.createTempDirectory("arkeeper-volume-");
            trial.mount(directory);
            trial.close();
            Files.delete(directory);
            return Optional.of(new SmallVolumes(MEBIBYTES + "m"));
        } catch (IOException e) {
            missing.put(Need.DISKS, e.getMessage());
            return Optional.empty();
        }
    }

    void mount(TestEnsemble ensemble) {
        inMemory.ifPresent(ensemble::mount);
        if (PowerSupply.isAvailable()) {
            try {
                long withJournal = (MEBIBYTES + 32L) << 20;
                power = Optional.of(PowerSupply.of(ensemble.pods(), FileSystem.EXT4, withJournal));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    void cutPower(List<String> pods, Random pick) throws IOException {
        power.orElseThrow().cut(pods, pick.nextBoolean() ? Journal.COMMITTED : Journal.UNCOMMITTED);
    }

    /** Makes all that was written so far outlast a power cut. */
    void flush() {
        power.ifPresent(PowerSupply::flush);
    }

    @Override
    public void close() {
        inMemory.ifPresent(SmallVolumes::close);
        power.ifPresent(PowerSupply::close);
    }
}
