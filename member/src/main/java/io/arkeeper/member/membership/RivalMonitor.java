package io.arkeeper.member.membership;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.start.RivalCheck;
import io.arkeeper.core.start.RivalCheck.Rival;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.LeaderProgress;
import io.arkeeper.member.status.MemberContext;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Applies the {@link RivalCheck} while this member leads. It asks only voters that do not follow, so usually none. */
public final class RivalMonitor implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final MemberContext context;
    private final EmbeddedServer server;
    private final Supplier<Set<MemberId>> wantedVoters;
    private final Consumer<Rival> giveWay;
    private final Loop loop = new Loop("rival-check", INTERVAL, this::turn);

    /** @param giveWay ends the server */
    public RivalMonitor(
            MemberContext context,
            EmbeddedServer server,
            Supplier<Set<MemberId>> wantedVoters,
            Consumer<Rival> giveWay) {
        this.context = context;
        this.server = server;
        this.wantedVoters = wantedVoters;
        this.giveWay = giveWay;
    }

    public void start() {
        loop.start();
    }

    private void turn() throws InterruptedException {
        Optional<LeaderProgress> term = server.progress();
        Optional<EnsembleId> ensemble = context.status().get().ensemble();
        if (term.isEmpty() || ensemble.isEmpty()) {
            return;
        }
        Set<MemberId> absent = new TreeSet<>(wantedVoters.get());
        absent.addAll(term.get().config().voters());
        server.leading(absent).ifPresent(leading -> absent.removeAll(leading.synced()));
        SortedMap<MemberId, PeerStatement> peers = context.questions().ask(absent);
        // A follower that synchronizes takes a proposed configuration for the committed one.
        Optional<Rival> rival = server.leading(Set.of())
                .filter(leading -> !leading.reconfiguring())
                .flatMap(leading -> RivalCheck.find(context.self(), ensemble.get(), leading.config(), peers));
        if (rival.isPresent() && term.get().confirmQuorum()) {
            giveWay.accept(rival.get());
            close();
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
