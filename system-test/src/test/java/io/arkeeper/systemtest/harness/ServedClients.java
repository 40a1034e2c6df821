package io.arkeeper.systemtest.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.careless.ClientPort;
import io.arkeeper.systemtest.careless.LockingClient;
import java.util.List;
import java.util.Map;

/** A normal client at each of some members, and the promise that a careless client beside them does no harm. */
public final class ServedClients implements AutoCloseable {

    private final TestEnsemble ensemble;
    private final Map<String, Integer> restarts;
    private final long epoch;
    private final List<LockingClient> clients;

    public ServedClients(TestEnsemble ensemble, List<ClientPort> ports) {
        this.ensemble = ensemble;
        this.restarts = ensemble.restarts();
        this.epoch = epoch();
        this.clients = ports.stream().map(LockingClient::new).toList();
    }

    /** Since they began, no member has ended, none was elected, and no request of theirs has failed. */
    public void assertUnharmed() {
        assertThat(ensemble.names().stream().filter(ensemble::hasRunOutOfMemory))
                .as("out of memory")
                .isEmpty();
        assertThat(ensemble.restarts()).as("restarts").isEqualTo(restarts);
        clients.forEach(LockingClient::assertServed);
        assertThat(epoch()).as("epoch").isEqualTo(epoch);
    }

    private long epoch() {
        return ensemble.ask(ensemble.leader()).flatMap(MemberReport::epoch).orElseThrow();
    }

    @Override
    public void close() throws InterruptedException {
        for (LockingClient client : clients) {
            client.close();
        }
    }
}
