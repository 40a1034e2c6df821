package io.arkeeper.member.repair;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.HostAndPort;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.backup.RestoreOrder;
import io.arkeeper.core.backup.RestoreStart;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.UnusableContent;
import io.arkeeper.member.backup.ReplayMemory;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.config.BindAddresses;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.DiskPaths;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.RestoreFiles;
import io.arkeeper.member.disk.RoomForRepair;
import io.arkeeper.member.status.MemberContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the order for a restore. The command gives it to all other members first, which only watch the source. The
 * order to the source is the one step that decides: without it nothing changes, after it the members need no command.
 *
 * <p>HTTP threads and the thread {@code restore-watch} call it. This object's lock guards {@code watching}, and orders
 * the acceptance of an order against the beginning of a restore. The watch asks other members without the lock, and so
 * checks the order again before it acts.
 */
public final class RestoreRequests implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RestoreRequests.class);
    private static final int MAX_QUICK_POLLS = 600; // two minutes; after that the command was probably interrupted

    private final MemberContext context;
    private final Supplier<Optional<MemberDisk>> disk;
    private final Runnable restart;
    private final RestoreFiles files;
    private final AtomicInteger asked = new AtomicInteger();
    private volatile long orderedNanos; // or when this process found the order
    private Optional<Loop> watching = Optional.empty();

    /** @param restart returns at once */
    public RestoreRequests(MemberContext context, Supplier<Optional<MemberDisk>> disk, Runnable restart) {
        this.context = context;
        this.disk = disk;
        this.restart = restart;
        this.files = new RestoreFiles(
                new DiskPaths(context.settings().data(), context.settings().txnLog()));
    }

    /** Watches the source, if the volume has an order. */
    public synchronized void watch() {
        asked.set(0);
        orderedNanos = System.nanoTime();
        if (watching.isEmpty() && files.expected().isPresent()) {
            watching = Optional.of(new Loop(
                    "restore-watch",
                    () -> Duration.ofMillis(asked.incrementAndGet() < MAX_QUICK_POLLS ? 200 : 10_000),
                    this::pollSource));
            watching.get().start();
        }
    }

    private void pollSource() {
        files.expected()
                .filter(_ -> context.status().get().content().isPresent())
                .ifPresent(this::pollSource);
    }

    private void pollSource(RestoreOrder order) {
        Duration waited = Duration.ofNanos(System.nanoTime() - orderedNanos);
        Map<MemberId, PeerStatement> peers = context.questions().ask(context.others());
        if (peers.values().stream().anyMatch(peer -> RestoreStart.belongsTo(order.ensemble(), peer))) {
            follow(order);
        } else if (RestoreStart.hasExpired(order, waited, peers)) {
            expire(order);
        }
    }

    private synchronized void expire(RestoreOrder order) {
        if (files.expected().equals(Optional.of(order))) {
            files.forget();
            LOG.warn("drops the order for the restore of ensemble {}, which has not begun", order.ensemble());
        }
    }

    private synchronized void follow(RestoreOrder order) {
        if (!files.expected().equals(Optional.of(order))) {
            return;
        }
        if (context.status().get().ensemble().equals(Optional.of(order.ensemble()))) {
            files.forget(); // it was down, and has joined like any member with outdated data
        } else {
            begin(order);
        }
    }

    /** @param body a {@link RestoreOrder} */
    public synchronized Verdict order(String body) {
        if (context.status().get().content().isEmpty()) {
            return Verdict.no("it has not checked its volume yet");
        }
        Verdict room = new RoomForRepair(disk.get().orElseThrow().paths()).mayAddCopy();
        if (!room.yes()) {
            return room;
        }
        try {
            RestoreOrder order = RestoreOrder.of(JSON.std.mapFrom(body));
            if (!order.source().equals(context.self().id())) {
                files.expect(order);
                watch();
                return Verdict.yes("follows once the restore has begun");
            }
            if (!files.accept(order)) {
                return Verdict.no(
                        "its volume has no replayed backup for this order, perhaps because of another restore");
            }
            begin(order);
            return Verdict.yes("restarts with the restored data");
        } catch (IOException | UnusableContent e) {
            return Verdict.no("the order cannot be stored (%s)".formatted(e.getMessage()));
        }
    }

    private void begin(RestoreOrder order) {
        files.begin(order);
        LOG.warn("restarts for a restore, after which it belongs to ensemble {}", order.ensemble());
        restart.run();
    }

    /** Deletes a replayed backup that was not confirmed. */
    public void discard() throws IOException {
        files.discard();
    }

    /** What the program that reads backups needs to know of this member. It holds no secret. */
    public FieldWriter programContext(List<String> predecessors) throws IOException {
        MemberSettings settings = context.settings();
        BindAddresses ports = new BindAddresses(settings);
        String host = ports.loopback(0).getAddress().getHostAddress();
        List<String> ensembles = new ArrayList<>(predecessors);
        context.status().get().ensemble().ifPresent(own -> ensembles.add(own.value()));
        return new FieldWriter()
                .put("settings", settings.backup().variables())
                .put("heapBytes", ReplayMemory.available())
                .put("requestBytes", settings.zooCfg().limits().requestBytes())
                .put("volume", settings.data().toString())
                .put("ensembles", ensembles)
                .put("client", HostAndPort.text(host, ports.clients().getPort()))
                .put(
                        "control",
                        HostAndPort.text(host, settings.topology().ports().control()));
    }

    @Override
    public synchronized void close() {
        watching.ifPresent(Loop::close);
    }
}
