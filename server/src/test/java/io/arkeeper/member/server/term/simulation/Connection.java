package io.arkeeper.member.server.term.simulation;

import io.arkeeper.member.server.term.ConnectionFacts;
import io.arkeeper.member.server.term.Lease;
import io.arkeeper.member.server.term.SessionMoves;
import io.arkeeper.member.server.term.UnansweredRequests;
import io.arkeeper.member.server.term.UnansweredRequests.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** A member's end of a client's connection, as {@code HoldableConnection} and {@code Leases} keep it. */
final class Connection {

    final Client client;
    final Lease lease;
    private final Member member;
    private final Pipe toMember;
    private final Pipe toClient;
    private final UnansweredRequests<Integer> unanswered = new UnansweredRequests<>();
    private final Deque<Integer> inServer = new ArrayDeque<>();
    private final List<Integer> heldRequests = new ArrayList<>();
    private final List<Runnable> heldOutput = new ArrayList<>();
    private boolean isGranted;
    private boolean isInSession;
    private boolean isHeld;
    private boolean isClosed;
    private boolean hasMovedAway;
    private boolean hasFormerServerEnded;

    Connection(Client client, Member member) {
        this.client = client;
        this.member = member;
        this.lease = new Lease(client.timeout, client.timeout);
        this.toMember = new Pipe(client.host, member.host);
        this.toClient = new Pipe(member.host, client.host);
    }

    void open() {
        toMember.send(() -> member.serving().ifPresentOrElse(this::revalidate, this::close));
    }

    private void revalidate(Term term) {
        member.register(this);
        long acceptedNanos = member.host.nanos();
        term.revalidate(client, lives -> {
            if (lives) {
                lease.touched(term, acceptedNanos);
                isGranted = true;
                enforceLease();
            } else {
                reply(() -> client.onSession(false));
            }
        });
    }

    void enforceLease() {
        boolean isCovered = lease.covers(member.host.nanos());
        if (isInSession && !isCovered) {
            close();
        } else if (isGranted && !isInSession && !isClosed && isCovered) {
            isInSession = true;
            reply(() -> client.onSession(true));
        }
    }

    void send(int xid) {
        toMember.send(() -> onRequest(xid));
    }

    private void onRequest(int xid) {
        if (isHeld) {
            heldRequests.add(xid);
        } else if (isInSession) {
            unanswered.add(xid, xid == Client.PING ? Kind.READ : Kind.CHANGE, xid);
            inServer.add(xid);
            Term term = member.serving().orElseThrow();
            term.touch(client);
            if (xid != Client.PING) {
                term.write(client.session, xid);
            }
            answerPings();
        }
    }

    /** A ping waits behind the session's writes. */
    private void answerPings() {
        while (!inServer.isEmpty() && inServer.getFirst() == Client.PING) {
            unanswered.onAnswered(inServer.removeFirst());
            reply(() -> {});
        }
    }

    void onApplied(Txn txn) {
        if (txn.type() == Txn.Type.WRITE && isInSession) {
            reply(() -> client.onEvent(txn));
        }
        if (txn.session() != client.session) {
            return;
        }
        if (txn.type() == Txn.Type.MOVE) {
            hasMovedAway = SessionMoves.destination(txn.cxid()).orElseThrow() != member.id;
            return;
        }
        unanswered.onApplied(txn.cxid());
        boolean isAwaited = !inServer.isEmpty() && inServer.getFirst() == txn.cxid();
        if (txn.type() == Txn.Type.WRITE && isAwaited) {
            unanswered.onAnswered(inServer.removeFirst());
            reply(client::onWritten);
            answerPings();
        } else if (txn.type() == Txn.Type.EXPIRY || isAwaited) {
            close();
        }
    }

    private void reply(Runnable message) {
        if (isHeld) {
            heldOutput.add(message);
        } else if (!isClosed) {
            toClient.send(() -> client.receive(this, message));
        }
    }

    boolean isInSession() {
        return isInSession;
    }

    ConnectionFacts facts() {
        return new ConnectionFacts(
                client.session, isInSession, hasMovedAway, unanswered.status(), hasFormerServerEnded);
    }

    void hold() {
        isHeld = true;
        hasFormerServerEnded = false;
        inServer.clear();
    }

    void onFormerServerEnded() {
        hasFormerServerEnded = true;
    }

    void resume() {
        isHeld = false;
        List<Integer> requests = new ArrayList<>(unanswered.removeAll());
        requests.addAll(heldRequests);
        heldRequests.clear();
        heldOutput.forEach(this::reply);
        heldOutput.clear();
        requests.forEach(this::onRequest);
    }

    void close() {
        isHeld = false;
        reply(client::onClosed);
        isClosed = true;
        isInSession = false;
        member.forget(this);
    }
}
