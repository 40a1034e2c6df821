package io.arkeeper.systemtest.hostile;

import java.util.List;

/** Malformed messages for one port. */
public final class Malformed {

    private static final List<Target> TLS_PORTS =
            List.of(Target.SECURE_CLIENT, Target.QUORUM, Target.ELECTION, Target.HTTPS);

    private final Target target;
    private final byte[] bytes;
    private final int inputs;
    private final boolean belowTls;

    /**
     * @param bytes all that is sent over one connection
     * @param inputs how many malformed messages are in it
     */
    Malformed(Target target, byte[] bytes, int inputs) {
        this(target, bytes, inputs, false);
    }

    private Malformed(Target target, byte[] bytes, int inputs, boolean belowTls) {
        this.target = target;
        this.bytes = bytes;
        this.inputs = inputs;
        this.belowTls = belowTls;
    }

    /** The messages that are generated from a seed and a number. */
    public static Malformed of(long seed, long number) {
        SeededRandom dice = new SeededRandom(seed, number);
        return switch (dice.below(10)) {
            case 0, 1, 2, 3, 4 -> MalformedClientInput.of(dice);
            case 5, 6 -> MalformedPeerInput.election(dice);
            case 7 -> MalformedPeerInput.quorum(dice);
            default -> MalformedHttpInput.of(dice);
        };
    }

    /** The same for ports with TLS. */
    public static Malformed ofTls(long seed, long number) {
        return MalformedTlsInput.of(new SeededRandom(seed, number));
    }

    /**
     * The same for connections after the TLS handshake: malformed messages within TLS, and sometimes malformed TLS
     * records.
     */
    public static Malformed withinTls(long seed, long number) {
        SeededRandom dice = new SeededRandom(seed, number);
        if (dice.below(8) == 0) {
            return new Malformed(dice.of(TLS_PORTS), MalformedTlsInput.afterTheHandshake(dice), 1, true);
        }
        Malformed plain = of(seed, number);
        Target target = switch (plain.target) {
            case CLIENT -> Target.SECURE_CLIENT;
            case HTTP -> Target.HTTPS;
            case QUORUM, ELECTION, SECURE_CLIENT, HTTPS -> plain.target;
        };
        return new Malformed(target, plain.bytes, plain.inputs);
    }

    /** The first message of a client that supports only TLS 1.0. */
    public static Malformed tls10(Target target) {
        return new Malformed(target, MalformedTlsInput.tls10(new SeededRandom(0, 0)), 1);
    }

    /** A handshake that ends in the middle of its first message. */
    public static Malformed truncatedTls(Target target) {
        byte[] whole = MalformedTlsInput.hello(new SeededRandom(0, 0));
        return new Malformed(target, Bytes.cut(whole, whole.length / 2), 1);
    }

    /** A session with one request that has a malformed body. */
    public static Malformed request(int operation, byte... body) {
        return new Malformed(Target.CLIENT, MalformedClientInput.one(operation, body), 1);
    }

    /** The start of a request whose rest is never sent, within a session or before there is one. */
    public static byte[] announcement(int length, boolean session) {
        return session ? MalformedClientInput.announcedInASession(length) : MalformedClientInput.announced(length);
    }

    /** Bytes that are sent as they are. */
    public static Malformed raw(Target target, byte... bytes) {
        return new Malformed(target, bytes.clone(), 1);
    }

    public Target target() {
        return target;
    }

    byte[] bytes() {
        return bytes;
    }

    int inputs() {
        return inputs;
    }

    /** Whether it is sent outside TLS, after the handshake. */
    boolean isBelowTls() {
        return belowTls;
    }
}
