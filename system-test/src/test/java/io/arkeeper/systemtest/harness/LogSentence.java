package io.arkeeper.systemtest.harness;

import java.util.List;

/**
 * Words of a server's log whose absence passes a check, so that a rewording would silence that check.
 *
 * <p>{@code LogSentenceTest} finds each among the constants of the classes that log it. Where a test is named, that test also makes
 * a member log it.
 */
public enum LogSentence {
    APPLY_FAILED("ZooKeeper failed; please report it", own("Main"), own("running.ApplyFailures")),
    BLOCKS(
            "blocks ",
            own("http.Routes"),
            own("server.admission.ConnectionFilter"),
            own("server.requests.BlockedClients")),
    DATA_DIFFER("the data differ from the leader's", own("server.store.DigestComparison")),
    FILE_DAMAGED("is damaged", own("healing.FileCheck"), own("server.store.CheckedTxnSnapLog")),
    /** {@code PowerCutST} */
    FULL_COPY("Getting a snapshot from leader", zooKeepers("quorum.Learner")),
    HEAP_NEARLY_FULL("the heap is nearly full", own("server.election.FullHeap")),
    INVALID_CONFIGURATION("Invalid configuration", zooKeepers("quorum.QuorumPeerConfig")),
    /** {@code SilentLeaderST} */
    LEADER_SILENT("the leader has sent nothing for", own("server.election.LeaderInput")),
    NOT_REMOVED("stays in the configuration", own("running.SeatRelease")),
    OLD_VOTE("Backward compatibility", zooKeepers("quorum.FastLeaderElection$Messenger$WorkerReceiver")),
    OUT_OF_ORDER("out of order", zooKeepers("ZKDatabase")),
    /** {@code DifferingTreesST} */
    REFUSES_CLIENTS("refuses clients, because", own("healing.ClientRefusal")),
    /** {@code HealingAtStartST} */
    REPAIRED("repaired itself: ", own("healing.Healing")),
    SNAPSHOT("Snapshotting", own("server.store.CheckedTxnSnapLog")),
    STATE_CHANGED("Peer state changed: ", zooKeepers("quorum.QuorumPeer")),
    TREES_DIFFER("trees differ", own("healing.TreeComparison")),
    TRUNCATION("Truncating log to get in sync with the leader", zooKeepers("quorum.Learner")),
    /** {@code OldVolumesST} */
    WRITES_LOST("the volumes of the voters have gone back in time", "io.arkeeper.core.report.LostWrites");

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> classes;

    LogSentence(String text, String... classes) {
        this.text = text;
        this.classes = List.of(classes);
    }

    private static String own(String name) {
        return "io.arkeeper.member." + name;
    }

    private static String zooKeepers(String name) {
        return "org.apache.zookeeper.server." + name;
    }

    public String text() {
        return text;
    }

    /** By their names, because most are not public. */
    List<String> classes() {
        return classes;
    }
}
