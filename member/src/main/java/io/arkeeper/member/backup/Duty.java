package io.arkeeper.member.backup;

import io.arkeeper.core.backup.Mark;
import io.arkeeper.member.backup.archive.TimelineFiles;
import java.io.IOException;
import java.util.Optional;

/** The work of one term. */
record Duty(LogShipper shipper, SnapshotScheduler snapshots, Pruning pruning, ClockWatch watch) {

    /** Archives the committed transactions, and the steps of the clock among them. */
    void ship() throws IOException, InterruptedException {
        shipper.ship();
        Optional<TimelineFiles> timeline = shipper.timeline();
        if (timeline.isPresent()) {
            watch.recordSteps(timeline.get());
        }
    }

    /** Also records that nothing has followed them so far. Without that, the time after the last one cannot be restored. */
    void shipToTheEnd() throws IOException, InterruptedException {
        ship();
        Optional<TimelineFiles> timeline = shipper.timeline();
        Optional<Mark.Idle> idle = watch.idle(shipper.term()).filter(mark -> shipper.hasArchived(mark.zxid()));
        if (timeline.isPresent() && idle.isPresent()) {
            timeline.get().add(idle.get());
        }
    }
}
