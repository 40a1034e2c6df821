package org.apache.zookeeper.server;

import io.arkeeper.member.server.requests.AddressedConnection;
import io.arkeeper.member.server.requests.MalformedInput;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Queue;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.server.NIOServerCnxnFactory.SelectorThread;

/**
 * A client's plaintext connection that reads all requests that have arrived before it returns to the selector, and that
 * reports how much memory the next one takes.
 *
 * <p>ZooKeeper's {@link NIOServerCnxn} returns to the selector after each request, which costs more processor time than
 * reading the next one. It also passes each answer to the selector, which passes it to a thread that writes. Here the thread
 * that has prepared an answer writes it, if little else is under way.
 *
 * <p>It is in ZooKeeper's package because {@link #doIO}, which reads from the connection, is package-private.
 */
public abstract class PlaintextConnection extends NIOServerCnxn implements AddressedConnection {

    private static final int MOST_AT_ONCE = 32; // requests; other connections wait meanwhile
    private static final int FEW_UNDER_WAY = 16; // requests of all connections
    private static final int LONGEST_AT_ONCE =
            16 * 1024; // bytes; Java keeps a native buffer of that size for each thread
    private static final VarHandle ANSWERS = answers();

    private final SocketChannel socket;
    private final InetSocketAddress from;

    @SuppressWarnings("this-escape") // it only keeps the reference
    private final HoldableConnection holdable = new HoldableConnection(this);

    private boolean hasReadRequest; // only one thread reads at a time
    private volatile boolean receives = true;

    protected PlaintextConnection(
            ZooKeeperServer server,
            SocketChannel socket,
            SelectionKey key,
            NIOServerCnxnFactory factory,
            SelectorThread selector)
            throws IOException {
        super(server, socket, key, factory, selector);
        this.socket = socket;
        from = (InetSocketAddress) socket.getRemoteAddress();
    }

    @Override
    public final InetSocketAddress from() {
        return from;
    }

    final HoldableConnection holdable() {
        return holdable;
    }

    /** @param parts of one message: its length, its header and its body; or all in one for the first */
    @Override
    public void sendBuffer(ByteBuffer... parts) {
        if (isClose(parts[0])) {
            holdable.ends();
        }
        int xid = parts.length > 1 ? parts[1].getInt(0) : 0;
        if (holdable.keepsOutput(xid, () -> super.sendBuffer(parts))) {
            return;
        }
        if (parts.length > 1 && xid != ClientCnxn.NOTIFICATION_XID && hasNothingElseToDo()) {
            sendNow(parts);
        } else {
            super.sendBuffer(parts);
        }
    }

    /** Under load the selector's threads write several answers at once, and this thread has others to prepare. */
    private boolean hasNothingElseToDo() {
        return zkServer.getInProcess() <= FEW_UNDER_WAY && holdable.isAnswered();
    }

    /** Writes without waiting, unless earlier messages are queued. What the kernel does not take is queued as usual. */
    private void sendNow(ByteBuffer... parts) {
        Queue<?> queued = (Queue<?>) ANSWERS.get(this);
        synchronized (queued) { // as ZooKeeper adds to it; a message leaves it when it is written completely
            if (queued.isEmpty() && isWritten(parts)) {
                packetSent();
            } else {
                super.sendBuffer(parts);
            }
        }
    }

    private boolean isWritten(ByteBuffer... parts) {
        ByteBuffer last = parts[parts.length - 1];
        if (last.remaining() > LONGEST_AT_ONCE) {
            return false;
        }
        try {
            socket.write(parts);
        } catch (IOException e) {
            return false; // the selector's thread fails too, and closes the connection
        }
        return Arrays.stream(parts).noneMatch(ByteBuffer::hasRemaining);
    }

    @SuppressWarnings("ReferenceEquality") // as ZooKeeper recognises it
    private static boolean isClose(ByteBuffer buffer) {
        return buffer == ServerCnxnFactory.closeConn;
    }

    @Override
    void doIO(SelectionKey key) throws InterruptedException {
        int requests = 0;
        do {
            hasReadRequest = false;
            super.doIO(key);
            requests++;
        } while (hasReadRequest && receives && key.isValid() && requests < MOST_AT_ONCE);
        ByteBuffer buffer = incomingBuffer;
        waitsFor(
                buffer.capacity() > Integer.BYTES
                        ? buffer.capacity()
                        : 0); // a length has four bytes, no request so few
    }

    @Override
    protected void readRequest() throws IOException {
        hasReadRequest = true;
        super.readRequest();
    }

    @Override
    public void disableRecv(boolean waitDisableRecv) {
        receives = false;
        super.disableRecv(waitDisableRecv);
    }

    @Override
    public void enableRecv() {
        receives = true;
        super.enableRecv();
    }

    /**
     * Frees the answers that were not sent, because ZooKeeper keeps references to closed connections. It does nothing while the
     * socket is open, where the client could get a later answer behind half of an earlier one.
     */
    protected final void dropAnswers() {
        if (!isSocketOpen()) {
            ((Queue<?>) ANSWERS.get(this)).clear();
        }
    }

    private static VarHandle answers() {
        try {
            return MethodHandles.privateLookupIn(NIOServerCnxn.class, MethodHandles.lookup())
                    .findVarHandle(NIOServerCnxn.class, "outgoingBuffers", Queue.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("ZooKeeper's NIOServerCnxn has changed", e);
        }
    }

    /** Whether it was closed because of bytes that no ZooKeeper client sends. */
    public boolean hasEndedMalformed() {
        return switch (disconnectReason) {
            case UNABLE_TO_READ_FROM_CLIENT -> !isInSession() && hasBegun(incomingBuffer);
            case IO_EXCEPTION -> hasBegun(incomingBuffer) && isMalformed(incomingBuffer.duplicate());
            default -> false;
        };
    }

    private boolean isInSession() {
        return getSessionId() != 0;
    }

    private static boolean hasBegun(ByteBuffer buffer) {
        return holdsMessage(buffer) || buffer.position() > 0;
    }

    /** The buffer is as long as a length until the length of a message has arrived. */
    private static boolean holdsMessage(ByteBuffer buffer) {
        return buffer.capacity() != Integer.BYTES;
    }

    private boolean isMalformed(ByteBuffer received) {
        return holdsMessage(received)
                ? MalformedInput.isMessage(received.rewind(), isInSession())
                : MalformedInput.isLength(received.getInt(0), isInSession());
    }

    /**
     * @param announced length of the request that is arriving, for which memory is taken already; 0 if there is none
     */
    protected abstract void waitsFor(int announced);
}
