package io.arkeeper.systemtest.twin;

import io.arkeeper.member.storage.DatabaseFiles.Named;
import io.arkeeper.systemtest.disk.SmallVolumes;
import io.arkeeper.systemtest.power.Journal;
import io.arkeeper.systemtest.twin.Disturbance.Cause;
import io.arkeeper.systemtest.twin.Disturbance.What;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Begins and ends causes that come together, on either side. */
final class Causes {

    /** Longer than a tick, but within {@code syncLimit}. */
    private static final Duration SLOW_FSYNC = Duration.ofMillis(2_500);

    private final Side side;
    private final Equipment equipment;
    private final List<Cause> causes;
    private final List<Node> withoutPower = new ArrayList<>();

    Causes(Side side, List<Cause> causes) {
        this.side = side;
        this.equipment = side.equipment();
        this.causes = causes;
    }

    /** Killed servers stay down until {@link #restartKilled()}, so that their start does not race with the other cause. */
    void begin() throws IOException {
        for (Cause cause : causes) {
            side.note("begins " + cause);
            begin(cause.what(), side.nodes(Disturbance.rolesOf(List.of(cause))));
        }
    }

    private void begin(What what, List<Node> hit) throws IOException {
        switch (what) {
            case PAUSE -> each(hit, node -> node.server().signal("STOP"));
            case KILL -> each(hit, node -> node.server().stop());
            case LOST_PACKETS -> each(hit, node -> equipment.network().lose(node.place()));
            case ISOLATION -> {
                equipment.network().cut(side.linksOf(hit));
                each(hit, node -> equipment.network().cutFromClients(node.place()));
            }
            case SLOW_DISK -> each(hit, node -> equipment.fsync().delay(node.pod(), SLOW_FSYNC));
            case HANGING_DISK -> each(volumes(hit), equipment.disk()::hang);
            case FULL_DISK -> each(volumes(hit), SmallVolumes::fillAtOnce);
            case READ_ERRORS -> each(volumes(hit), equipment.disk()::failReads);
            case WRITE_ERRORS -> each(volumes(hit), equipment.disk()::failWrites);
            case DELETED_LOGS -> each(hit, node -> delete(node.files().listLogs()));
            case DELETED_SNAPSHOTS -> each(hit, node -> delete(node.files().listSnapshots()));
            case POWER_CUT -> cutPower(hit, Journal.UNCOMMITTED);
            case POWER_CUT_AFTER_JOURNAL -> cutPower(hit, Journal.COMMITTED);
        }
    }

    private void cutPower(List<Node> hit, Journal journal) throws IOException {
        side.power().cut(hit.stream().map(Node::pod).toList(), journal);
        withoutPower.addAll(hit);
    }

    private static void delete(List<Named> files) throws IOException {
        each(files, named -> Files.deleteIfExists(named.file()));
    }

    void restartKilled() {
        List<Cause> kills =
                causes.stream().filter(cause -> cause.what() == What.KILL).toList();
        side.nodes(Disturbance.rolesOf(kills)).stream()
                .filter(node -> !withoutPower.contains(node))
                .forEach(node -> node.server().start());
    }

    void end() throws IOException {
        side.note("ends the causes");
        equipment.disk().restore();
        equipment.fsync().restore();
        equipment.network().reconnect(side.nodes().stream().map(Node::place).toList());
        volumes(side.nodes()).forEach(SmallVolumes::free);
        for (Node node : side.nodes()) {
            node.server().signal("CONT");
            node.server().forgetExits();
            node.server().start();
        }
    }

    private static List<Path> volumes(List<Node> nodes) {
        return nodes.stream().flatMap(node -> node.volumes().stream()).toList();
    }

    private interface Action<T> {
        void on(T target) throws IOException;
    }

    private static <T> void each(List<T> targets, Action<T> action) throws IOException {
        for (T target : targets) {
            action.on(target);
        }
    }
}
