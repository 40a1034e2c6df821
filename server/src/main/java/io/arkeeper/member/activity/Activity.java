package io.arkeeper.member.activity;

import io.arkeeper.core.report.ActivityApi;
import io.arkeeper.core.report.ActivityApi.Buckets;
import io.arkeeper.core.report.ActivityApi.Counts;
import io.arkeeper.core.report.ActivityApi.Ends;
import io.arkeeper.core.report.ActivityApi.Totals;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the events of its {@link Inbox} in a thread of its own, and keeps the last hour in buckets. */
public final class Activity implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Activity.class);
    private static final long BUCKET = ActivityApi.BUCKET.toMillis();
    private static final long KEPT = ActivityApi.KEPT.toMillis();
    private static final long TURN = 1000; // milliseconds; divides BUCKET
    private static final int CLIENTS = 100;
    private static final int PATHS = 50;

    private final InstantSource clock;
    private final Supplier<Optional<Holdings>> holdings;
    private final Thread thread = Thread.ofPlatform().daemon().name("activity").unstarted(this::run);
    private final Inbox inbox = new Inbox(() -> LockSupport.unpark(thread));
    private volatile boolean isClosed;
    // all guarded by this
    private final Deque<Bucket> buckets = new ArrayDeque<>();
    private final Sessions sessions = new Sessions();
    private OpenBucket open;

    /** @param holdings empty while the server does not serve */
    public Activity(InstantSource clock, Supplier<Optional<Holdings>> holdings) {
        this.clock = clock;
        this.holdings = holdings;
        this.open = new OpenBucket(clock.millis());
    }

    public Inbox inbox() {
        return inbox;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        while (!isClosed) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TURN - clock.millis() % TURN));
            try {
                count();
            } catch (RuntimeException | Error e) {
                LOG.warn("cannot count requests; trying again", e);
            }
        }
    }

    /** @return the time until which all is counted */
    synchronized long count() {
        long now = clock.millis();
        if (now < open.from() - BUCKET) { // the clock was set back, so the buckets' times are wrong
            buckets.clear();
            open = new OpenBucket(now);
        }
        Inbox.Overflow overflow = inbox.drain(event -> {
            switch (event) {
                case Event.Answered request -> open.add(request, sessions.asked(request, open.from(), now), now);
                case Event.Pinged ping -> sessions.pinged(ping, now);
                case Event.Ended end -> sessions.ended(end);
            }
        });
        open.add(overflow);
        if (overflow.hasEndedSessions()) {
            sessions.forgot(Instant.ofEpochMilli(now));
        }
        if (start(now) > open.from()) {
            buckets.addLast(open.until(start(open.from()) + BUCKET, holdings.get()));
            buckets.removeIf(bucket -> bucket.totals().to() <= now - KEPT);
            open = new OpenBucket(start(now));
        }
        return Math.max(now, open.from());
    }

    private static long start(long millis) {
        return millis - Math.floorMod(millis, BUCKET);
    }

    /** The same as {@link #between} until now. */
    public Counts last(Duration time) {
        return between(clock.instant().minus(time), Instant.ofEpochMilli(Long.MAX_VALUE));
    }

    /** The sum of the buckets that a period touches. */
    public Counts between(Instant earliest, Instant latest) {
        long from = start(earliest.toEpochMilli());
        long to;
        long since;
        Ends ends;
        List<Bucket> touched = new ArrayList<>();
        synchronized (this) {
            long now = count();
            to = latest.toEpochMilli() >= now ? now : Math.min(now, start(latest.toEpochMilli() + BUCKET - 1));
            buckets.stream()
                    .filter(bucket ->
                            bucket.totals().to() > from && bucket.totals().from() < to)
                    .forEach(touched::add);
            if (to == now && from <= now) {
                touched.add(open.until(now, holdings.get()));
            }
            since = buckets.isEmpty()
                    ? open.from()
                    : buckets.getFirst().totals().from();
            ends = sessions.endedBetween(Instant.ofEpochMilli(from), Instant.ofEpochMilli(to));
        }
        return new Counts(
                Instant.ofEpochMilli(from),
                Instant.ofEpochMilli(to),
                Instant.ofEpochMilli(since),
                ends,
                sum(touched, totals -> totals.reads() + totals.writes()),
                sum(touched, Totals::unattributed),
                Ranking.sum(touched.stream().map(Bucket::clients).toList())
                        .kept(CLIENTS)
                        .busiest(),
                Ranking.sum(touched.stream().map(Bucket::paths).toList())
                        .kept(PATHS)
                        .busiest(),
                touched.reversed().stream().findFirst().flatMap(Bucket::holders));
    }

    /** The client of a session when this member last heard from it, also if it is no longer connected. */
    public synchronized Optional<ActivityApi.Seen> clientOf(long session) {
        count();
        return sessions.clientOf(session);
    }

    public synchronized Buckets series() {
        count();
        return new Buckets(buckets.stream().map(Bucket::totals).toList());
    }

    private static long sum(List<Bucket> buckets, ToLongFunction<Totals> value) {
        return buckets.stream().map(Bucket::totals).mapToLong(value).sum();
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
