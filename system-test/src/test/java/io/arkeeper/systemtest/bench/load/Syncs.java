package io.arkeeper.systemtest.bench.load;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.zookeeper.ZooDefs.OpCode;

/** The sessions take turns with {@code sync}, so that each server gets the same number of requests. */
final class Syncs implements Load {

    private final String name;
    private final int sessions;
    private final int atOnce;
    private final Queue<Session> idle = new ArrayDeque<>();
    private String path = "/";

    private Syncs(String name, int sessions, int atOnce) {
        this.name = name;
        this.sessions = sessions;
        this.atOnce = atOnce;
    }

    /** One request at a time, at each of three servers in turn. */
    static Syncs alone() {
        return new Syncs("sync, alone", 3, 1);
    }

    static Syncs of(int sessions) {
        return new Syncs("sync, %d sessions".formatted(sessions), sessions, sessions);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void prepare(Generator generator, String root) throws IOException {
        path = root;
        idle.addAll(generator.open(sessions));
    }

    @Override
    public void begin(Turn turn) throws IOException {
        for (int i = 0; i < atOnce; i++) {
            next(turn);
        }
    }

    private void next(Turn turn) throws IOException {
        long began = System.nanoTime();
        Session session = idle.remove();
        session.ask(OpCode.sync, out -> Wire.text(out, path), answer -> {
            if (!Wire.text(answer).equals(path)) {
                throw new WrongResult("a sync was answered for another path");
            }
            idle.add(session);
            if (turn.completed(began)) {
                next(turn);
            }
        });
    }
}
