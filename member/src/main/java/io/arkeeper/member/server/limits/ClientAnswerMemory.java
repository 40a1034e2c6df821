package io.arkeeper.member.server.limits;

import java.net.InetAddress;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.metrics.Counter;
import org.apache.zookeeper.metrics.MetricsContext;
import org.apache.zookeeper.server.ServerMetrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the memory for answers to clients, with TLS and without: a quarter of the heap for all unread answers, and a
 * 32nd of it for the answer to one {@code multiRead}.
 */
public final class ClientAnswerMemory {

    private static final Logger LOG = LoggerFactory.getLogger(ClientAnswerMemory.class);

    private static final int UNREAD_PART = 4;
    private static final int MULTI_READ_PART = 32; // ZooKeeper holds three copies while it writes the answer
    private static final int BYTES_PER_RESULT = 256; // its objects and its Stat, which ZooKeeper does not count
    private static final long HEAP = Runtime.getRuntime().maxMemory();
    private static final UnreadAnswerBudget OF_THIS_PROCESS = new UnreadAnswerBudget(HEAP / UNREAD_PART);

    private final Counter ended;

    public ClientAnswerMemory() {
        MetricsContext metrics = ServerMetrics.getMetrics().getMetricsProvider().getRootContext();
        metrics.registerGauge("arkeeper_unread_answer_bytes", OF_THIS_PROCESS::bytes);
        ended = metrics.getCounter("arkeeper_unread_answers_ended_total");
    }

    /**
     * Sets ZooKeeper's limits for {@code multiRead}, unless {@code extraConfig} has. Its own defaults ignore the heap, and
     * refuse more than 1000 operations however small they are.
     */
    public static void limitMultiRead() {
        long bytes = Math.max(HEAP / MULTI_READ_PART, BinaryInputArchive.maxBuffer);
        System.getProperties().putIfAbsent("zookeeper.multiRead.maxResponseBytes", Long.toString(bytes));
        System.getProperties().putIfAbsent("zookeeper.multiRead.maxOps", Long.toString(bytes / BYTES_PER_RESULT));
    }

    /** @param close closes the connection and drops its answers; any thread may call it */
    public UnreadAnswerBudget.Share of(InetAddress address, Runnable close) {
        return OF_THIS_PROCESS.of(() -> {
            ended.inc();
            LOG.warn(
                    "closes a connection from {}: unread answers take a quarter of the heap, and it has the most;"
                            + " raise heap if this is a normal client",
                    address.getHostAddress());
            close.run();
        });
    }
}
