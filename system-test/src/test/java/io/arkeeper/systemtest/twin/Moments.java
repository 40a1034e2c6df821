package io.arkeeper.systemtest.twin;

import io.arkeeper.systemtest.network.Link;
import io.arkeeper.systemtest.power.Breakpoint;
import io.arkeeper.systemtest.power.Breakpoint.Call;
import io.arkeeper.systemtest.power.Breakpoints;
import io.arkeeper.systemtest.twin.Disturbance.When;
import java.io.IOException;
import java.util.List;

/** Brings the servers of a side to a moment, and holds them there while the causes begin. */
final class Moments {

    private static final Breakpoint LOADING = new Breakpoint(Call.BEFORE_READ, "snapshot.*");
    private static final Breakpoint LOGGING = new Breakpoint(Call.BEFORE_WRITE, "log.*");
    private static final Breakpoint WRITING_SNAPSHOT = new Breakpoint(Call.BEFORE_WRITE, "*snapshot*");

    /** A leader keeps 500 transactions in memory for followers that lag. */
    private static final int WRITES_FOR_FULL_COPY = 600;

    private static final int WRITES_A_STEP = 50;

    private final Side side;
    private final Writers writers;
    private final Breakpoints breakpoints;

    Moments(Side side, Writers writers) {
        this.side = side;
        this.writers = writers;
        this.breakpoints = side.equipment().breakpoints();
    }

    /** @param hit the servers that the causes will hit */
    void hold(When when, List<Node> hit) throws IOException {
        switch (when) {
            case TERM -> {}
            case PROPOSAL -> holdProposal();
            case NEW_LOG -> holdSnapshotOfNewLog();
            case START -> {
                hit.forEach(node -> node.server().stop());
                restartUpTo(LOADING, hit);
            }
            case ELECTION -> holdElection();
            case FULL_COPY -> {
                Node follower = side.node(Role.FIRST_FOLLOWER);
                follower.server().stop();
                writers.write(WRITES_FOR_FULL_COPY);
                restartUpTo(WRITING_SNAPSHOT, List.of(follower));
            }
        }
    }

    void release() throws IOException {
        breakpoints.clear();
        side.equipment().network().release(side.linksOf(side.nodes()));
    }

    /** No quorum logs the next proposal. */
    private void holdProposal() throws IOException {
        List<Node> held = side.nodes().size() == 1 ? side.nodes() : followers();
        set(LOGGING, held);
        awaitBreakpoint(held);
    }

    /** The snapshot would make the log before it needless. */
    private void holdSnapshotOfNewLog() throws IOException {
        set(WRITING_SNAPSHOT, side.nodes());
        side.until("each has begun a snapshot", () -> {
            writers.write(WRITES_A_STEP);
            return haveReachedBreakpoint(side.nodes());
        });
        writers.write(WRITES_A_STEP);
        for (Node node : side.nodes()) {
            side.until(
                    node.pod() + " has a new log", () -> node.files().listLogs().size() > 1);
        }
    }

    /** The leader's links stall only after the followers have seen it end, which they would otherwise notice much later. */
    private void holdElection() {
        Node leader = side.node(Role.LEADER);
        side.equipment()
                .network()
                .stall(Link.between(
                        followers().getFirst().place(), followers().getLast().place()));
        leader.server().stop();
        side.until(
                "the followers elect",
                () -> followers().stream().noneMatch(node -> node.server().hasMode()));
        side.equipment().network().stall(side.linksOf(side.nodes()));
        leader.server().start();
        side.until("the former leader runs", leader.server()::isLive);
    }

    private void restartUpTo(Breakpoint breakpoint, List<Node> stopped) throws IOException {
        set(breakpoint, stopped);
        stopped.forEach(node -> node.server().start());
        awaitBreakpoint(stopped);
    }

    private void set(Breakpoint breakpoint, List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            breakpoints.holdThread(node.pod(), breakpoint);
        }
    }

    private void awaitBreakpoint(List<Node> nodes) {
        side.until("the servers reach their breakpoint", () -> haveReachedBreakpoint(nodes));
    }

    private boolean haveReachedBreakpoint(List<Node> nodes) {
        return nodes.stream().map(Node::pod).allMatch(breakpoints::isReachedBy);
    }

    private List<Node> followers() {
        return side.nodes(List.of(Role.FIRST_FOLLOWER, Role.SECOND_FOLLOWER));
    }
}
