package io.arkeeper.systemtest.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/** Clients that send only pings, and note whether they lose their connection. */
final class IdleClients implements AutoCloseable {

    static final int COUNT = 10;

    private final List<ZooKeeper> clients = new ArrayList<>();
    private final Set<ZooKeeper> disconnected = ConcurrentHashMap.newKeySet();

    IdleClients(SteadyLoad.Sessions sessions) throws IOException, InterruptedException {
        while (clients.size() < COUNT) {
            ZooKeeper client = sessions.open();
            client.register(event -> {
                if (event.getState() != KeeperState.SyncConnected) {
                    disconnected.add(client);
                }
            });
            clients.add(client);
        }
    }

    /** How many lost their connection. The others prove with a read that theirs works. */
    int lost() {
        return (int) clients.stream()
                .filter(client -> disconnected.contains(client) || !stillReads(client))
                .count();
    }

    /** The callback runs after all earlier events. */
    private boolean stillReads(ZooKeeper client) {
        CompletableFuture<Boolean> reads = new CompletableFuture<>();
        client.exists("/", false, (code, _, _, _) -> reads.complete(code == 0 && !disconnected.contains(client)), null);
        return reads.join();
    }

    @Override
    public void close() throws InterruptedException {
        try (ExecutorService closing = Executors.newCachedThreadPool()) { // each session takes 0.1 s
            closing.invokeAll(clients.stream()
                    .<Callable<Boolean>>map(client -> () -> client.close(1))
                    .toList());
        }
    }
}
