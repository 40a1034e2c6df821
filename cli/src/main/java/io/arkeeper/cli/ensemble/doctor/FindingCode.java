package io.arkeeper.cli.ensemble.doctor;

import io.arkeeper.core.json.Labelled;
import java.util.Locale;
import java.util.Optional;

/** What {@code doctor} can find. The labels are in its JSON and in docs/reference.md, and never change. */
public enum FindingCode implements Labelled {
    RELEASE_FAILED(Severity.WARNING),
    ENLARGEMENT_UNFINISHED(Severity.WARNING),
    POD_ABSENT(Severity.WARNING),
    POD_UNSCHEDULABLE(Severity.WARNING),
    POD_WITHOUT_VOLUME(Severity.WARNING),
    POD_WITHOUT_IMAGE(Severity.WARNING),
    POD_CANNOT_START(Severity.WARNING),
    POD_CRASHING(Severity.WARNING),
    OUT_OF_MEMORY(Severity.WARNING),
    POD_STARTING(Severity.INFO),
    POD_STOPPING(Severity.INFO),
    NODE_DOWN(Severity.WARNING),
    MEMBER_SILENT(Severity.WARNING),
    MEMBER_NOT_SERVING(Severity.WARNING),
    NO_SUPERVISOR(Severity.WARNING),
    NO_QUORUM(Severity.CRITICAL),
    PARKED(Severity.WARNING),
    QUORUM_UNKNOWN(Severity.CRITICAL),
    APPLY_FAILED(Severity.CRITICAL),
    DATA_DIFFER(Severity.CRITICAL),
    NO_SOUND_MAJORITY(Severity.CRITICAL),
    FILE_DAMAGED(Severity.WARNING),
    DISK_SUSPECT(Severity.WARNING),
    MEMBER_REPAIRED(Severity.INFO),
    MIXED_ENSEMBLES(Severity.CRITICAL),
    TWO_LEADERS(Severity.CRITICAL),
    WRITES_LOST(Severity.WARNING),
    VOLUME_LOST(Severity.CRITICAL),
    SERVICE_WITHOUT_MEMBERS(Severity.CRITICAL),
    FOREIGN_SELECTOR(Severity.CRITICAL),
    SELECTOR_OVERLAP(Severity.INFO),
    REPELLED(Severity.WARNING),
    CONFIGURATIONS_DIFFER(Severity.WARNING),
    MEMBERSHIP_CHANGING(Severity.INFO),
    VOLUME_ALMOST_FULL(Severity.WARNING),
    TREE_FULL(Severity.CRITICAL),
    TREE_ALMOST_FULL(Severity.WARNING),
    LARGE_ZNODE(Severity.WARNING),
    SEQUENCE_COUNTER(Severity.WARNING),
    LIMIT_REACHED(Severity.WARNING),
    QUOTA_NOT_ENFORCED(Severity.WARNING),
    APPLICATION_NOT_ENFORCED(Severity.WARNING),
    APPLICATION_QUOTA_FULL(Severity.WARNING),
    APPLICATION_QUOTA_ALMOST_FULL(Severity.WARNING),
    APPLICATION_WITHOUT_PASSWORD(Severity.WARNING),
    APPLICATION_REMOVED(Severity.INFO),
    APPLICATION_REFUSAL(Severity.INFO),
    LIMIT_WAS_REACHED(Severity.INFO),
    BUSY_CLIENT(Severity.INFO),
    CLIENTS_NOT_CHECKED(Severity.INFO),
    RESTARTED(Severity.WARNING),
    SHARED_NODE(Severity.WARNING),
    SHARED_ZONE(Severity.WARNING),
    BUDGET_TOO_STRICT(Severity.WARNING),
    BUDGET_TOO_WEAK(Severity.WARNING),
    ROLL_UNFINISHED(Severity.WARNING),
    UPDATING(Severity.INFO),
    REPLICAS_CONFLICT(Severity.WARNING),
    CLOCKS_APART(Severity.WARNING),
    CERTIFICATE(Severity.WARNING),
    CERTIFICATE_EXPIRED(Severity.CRITICAL),
    CLIENT_CERTIFICATE(Severity.WARNING),
    CLIENT_CERTIFICATE_EXPIRED(Severity.CRITICAL),
    USERS(Severity.WARNING),
    QUORUM_PORT_OPEN(Severity.WARNING),
    HOST_NETWORK(Severity.WARNING),
    PLAINTEXT_CLIENTS(Severity.WARNING),
    PATHS_SHOWN(Severity.WARNING),
    ACLS_SKIPPED(Severity.WARNING),
    LOOPBACK_OPEN(Severity.WARNING),
    BACKUP(Severity.WARNING),
    OLD_MEMBERS(Severity.WARNING),
    NOT_MONITORED(Severity.WARNING),
    EDITED(Severity.WARNING),
    UNUSED_CLAIMS(Severity.INFO);

    private final Severity severity;

    FindingCode(Severity severity) {
        this.severity = severity;
    }

    @Override
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it only tells what clients do or did, and the ensemble is as it should be. */
    public boolean isNote() {
        return this == LIMIT_WAS_REACHED
                || this == BUSY_CLIENT
                || this == CLIENTS_NOT_CHECKED
                || this == APPLICATION_REFUSAL;
    }

    /** A finding about the whole ensemble. */
    public Finding found(String sentence, String advice) {
        return new Finding(this, severity, Optional.empty(), sentence, advice);
    }

    /** A finding about one pod. */
    public Finding foundAt(String pod, String sentence, String advice) {
        return new Finding(this, severity, Optional.of(pod), sentence, advice);
    }
}
