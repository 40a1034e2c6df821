package io.arkeeper.systemtest.upgrade;

import io.arkeeper.core.io.Directories;
import io.arkeeper.systemtest.adopt.OldEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Plain ZooKeeper, whose servers have their ordinals as ids. */
record EarlierPlainServers(OldEnsemble ensemble) implements EarlierServers {

    @Override
    public void start(List<Integer> some) throws IOException {
        ensemble.start(some);
    }

    @Override
    public void kill(List<Integer> some) {
        ensemble.kill(some);
    }

    @Override
    public int leader() {
        return ensemble.leader();
    }

    @Override
    public ProcessHandle process(int server) {
        return ensemble.process(server);
    }

    @Override
    public String clients(int server) {
        return ensemble.clients(server);
    }

    @Override
    public String output(int server) throws IOException {
        return Files.readString(ensemble.log(server));
    }

    @Override
    public Path volume(int server) {
        return ensemble.config(server).getParent();
    }

    @Override
    public void wipe(int server) throws IOException {
        Directories.delete(volume(server).resolve("version-2"));
    }
}
