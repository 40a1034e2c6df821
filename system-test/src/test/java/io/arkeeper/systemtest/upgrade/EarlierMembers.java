package io.arkeeper.systemtest.upgrade;

import io.arkeeper.systemtest.harness.ReleasedMember;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The members of a {@link ReleasedMember}. */
record EarlierMembers(TestEnsemble ensemble) implements EarlierServers {

    EarlierMembers {
        ensemble.pods().automaticRestarts(false);
    }

    @Override
    public void start(List<Integer> some) {
        List<String> pods = some.stream().map(ensemble::pod).toList();
        pods.forEach(ensemble.pods()::start);
        ensemble.awaitStart(pods);
    }

    @Override
    public void kill(List<Integer> some) {
        List<String> pods = some.stream().map(ensemble::pod).toList();
        pods.forEach(ensemble.pods()::kill);
        pods.forEach(ensemble::awaitEnd);
    }

    @Override
    public int leader() {
        return ensemble.names().indexOf(ensemble.leader());
    }

    @Override
    public ProcessHandle process(int server) {
        return ensemble.pods()
                .status(ensemble.pod(server))
                .process()
                .flatMap(process -> ProcessHandle.of(process.pid()))
                .orElseThrow();
    }

    @Override
    public String clients(int server) {
        return ensemble.clientsOf(ensemble.pod(server));
    }

    @Override
    public String output(int server) {
        return ensemble.log(ensemble.pod(server));
    }

    @Override
    public Path volume(int server) {
        return ensemble.pods().data(ensemble.pod(server));
    }

    @Override
    public void wipe(int server) throws IOException {
        ensemble.wipe(ensemble.pod(server));
    }
}
