package io.arkeeper.core;

import io.arkeeper.core.json.Labelled;
import java.util.Arrays;
import java.util.Optional;

/**
 * Why a member does not serve clients, for programs: {@code cause} in {@code /api/v1/member}. The sentence beside it is
 * for people and may be reworded. Labels are never renamed or removed; {@code docs/troubleshoot.md} lists them.
 */
public enum Cause implements Labelled {
    /** It reads its volume or loads its database, and needs nothing from outside. */
    STARTING("starting"),
    /** A volume has too little free space to start. */
    DISK_FULL("disk-full"),
    /** A write of its transaction log has not ended within {@code syncTicks}. */
    DISK_STALLED("disk-stalled"),
    /** Its own DNS name does not resolve yet, or none of the names on its volume does. */
    NAME_UNRESOLVED("name-unresolved"),
    /** A new ensemble is formed once all its members have answered and agree. */
    FORMING("forming"),
    /** A ZooKeeper of another chart has left PVCs, and a new ensemble would start without their data. */
    EARLIER_DATA("earlier-data"),
    /** It takes over an old ensemble, and neither follows that one nor has switched. */
    ADOPTING("adopting"),
    /** Its volume holds no data of the existing ensemble, and no member that knows the configuration answers. */
    EMPTY_VOLUME("empty-volume"),
    /** Its volume holds data of another ensemble than the members that answer. */
    OTHER_ENSEMBLE("other-ensemble"),
    /** The other members belong to different ensembles. */
    MIXED_ENSEMBLES("mixed-ensembles"),
    /** Enough voters are up, and elect a leader. */
    ELECTING("electing"),
    /** Too few voters with data answer; those that do not answer may hold the data that is missing. */
    VOTERS_DOWN("voters-down"),
    /** Too few voters hold data, even if all were up: no leader can be elected without a decision of people. */
    DATA_LOST("data-lost"),
    /** The voters that answer are a quorum, but all are behind the ensemble's record; a silent one may be ahead. */
    BEHIND_RECORD("behind-record"),
    /** It waits for other members to do their part of a restore. */
    RESTORING("restoring"),
    /** A transaction log or snapshot is damaged. */
    DATABASE_UNREADABLE("database-unreadable"),
    /** The log has a transaction that ZooKeeper cannot apply. */
    TRANSACTION_FAILED("transaction-failed"),
    /** Its tree differs from that of a quorum. It refuses clients, but goes on voting and logging, and may lead. */
    DATA_DIFFER("data-differ"),
    /** The server in this process has not answered for some seconds. */
    NOT_RESPONDING("not-responding"),
    /** It shuts down. */
    STOPPING("stopping");

    private final String label;

    Cause(String label) {
        this.label = label;
    }

    /** Empty for the label of a newer version. */
    public static Optional<Cause> of(String label) {
        return Arrays.stream(values())
                .filter(cause -> cause.label.equals(label))
                .findFirst();
    }

    @Override
    public String label() {
        return label;
    }
}
