package io.arkeeper.cli.testing;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Topology;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.recovery.ApplyFailure;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports of members of {@code myzk}. */
public final class Views {

    private Views() {}

    public static MemberReport leads(int id, int voters) {
        return leads(id, voters, 1);
    }

    public static MemberReport leads(int id, int voters, long epoch) {
        return view(id, voters, true, "leader", "leads %d voters in epoch %d".formatted(voters, epoch), epoch);
    }

    public static MemberReport follows(int id, int voters) {
        String reason = "follows myzk-zookeeper-%d as voter in epoch 1".formatted(voters - 1);
        return view(id, voters, true, "follower", reason, 1);
    }

    /** The observer at an ordinal of several. */
    public static MemberReport observes(int ordinal, int voters, int observers) {
        String leader = "myzk-zookeeper-%d".formatted(voters - 1);
        MemberReport view = view(
                101 + ordinal, voters, true, "observer", "observes %s in epoch 1, without a vote".formatted(leader), 1);
        return observed(view, voters, observers);
    }

    /** The same member where observers belong to the ensemble. */
    public static MemberReport observed(MemberReport view, int voters, int observers) {
        String name = view.id() > 100 ? "myzk-zookeeper-observer-" + (view.id() - 101) : view.name();
        return with(
                with(view, "name", name),
                "config",
                topology(voters).withObservers(observers).wantedConfig().lines());
    }

    /** The same member with another clock. */
    public static MemberReport at(MemberReport view, Instant time) {
        return with(view, "time", time.toString());
    }

    /** The same member with this much room on its volume. */
    public static MemberReport withRoom(MemberReport view, long freeBytes, long totalBytes) {
        return with(view, "disk", disk(freeBytes, totalBytes));
    }

    public static MemberReport observes(int id, int voters) {
        return view(id, voters, true, "observer", "observes", 1);
    }

    public static MemberReport looks(int id, int voters) {
        return says(id, voters, "looking for a leader");
    }

    /** Does not serve, and says why. */
    public static MemberReport says(int id, int voters, String reason) {
        return view(id, voters, false, "looking", reason, 1);
    }

    /** Does not serve, and says why to programs, too. */
    public static MemberReport says(int id, int voters, Cause cause, String reason) {
        return with(says(id, voters, reason), "cause", cause.label());
    }

    /** The same member once it is proved to differ from a quorum. */
    public static MemberReport refusingClients(MemberReport view) {
        return with(with(with(view, "ready", false), "cause", "data-differ"), "reason", "refuses clients");
    }

    /** The same member with a disk of another ensemble. */
    public static MemberReport belongingTo(String ensemble, MemberReport view) {
        return with(view, "ensemble", ensemble);
    }

    /** The same member after another transaction. */
    public static MemberReport withZxid(MemberReport view, String zxid) {
        return with(view, "zxid", zxid);
    }

    /** The same member after it has failed to apply transaction 0x100000002. */
    public static MemberReport afterApplyFailure(MemberReport view) {
        return with(
                view,
                "applyFailure",
                new ApplyFailure(Instant.EPOCH, List.of(0x100000002L), "NullPointerException").toMap());
    }

    /** The same member with TLS. */
    public static MemberReport withTls(MemberReport view, TlsReport tls) {
        return with(view, "tls", tls.toMap());
    }

    /** The same member with {@code auth.required}. */
    public static MemberReport requiringAuthentication(MemberReport view) {
        return with(view, "auth", Map.of("required", true));
    }

    /** The same member with a warning about authentication. */
    public static MemberReport withAuthWarning(MemberReport view, String warning) {
        return with(view, "auth", Map.of("warning", warning));
    }

    private static MemberReport view(int id, int voters, boolean ready, String role, String reason, long epoch) {
        return Tree.strict(new FieldWriter()
                        .put("name", "myzk-zookeeper-" + (id - 1))
                        .put("id", id)
                        .put("state", "RUNNING")
                        .put("ready", ready)
                        .put("reason", reason)
                        .put("role", role)
                        .put("leader", ready ? Optional.of(voters) : Optional.empty())
                        .put("epoch", epoch)
                        .put("zxid", "0x100000003")
                        .put("configVersion", "0x100000000")
                        .put("connections", 2)
                        .put("pid", 4711)
                        .put("config", config(voters).lines())
                        .put("disk", disk(900L << 20, 1L << 30))
                        .put("time", Snapshots.NOW.toString())
                        .put("ensemble", "00000000000000f1")
                        .put("controlPort", 8081)
                        .put("startedAt", "2026-11-23T08:00:00Z")
                        .toMap())
                .as(MemberReport.class);
    }

    /** @param securePort empty if the member accepts clients without TLS too */
    public static TlsReport tls(
            boolean wanted,
            boolean required,
            Instant notAfter,
            Optional<Integer> securePort,
            Optional<String> warning) {
        return new TlsReport(
                wanted,
                required,
                securePort.isEmpty(),
                securePort.orElse(2281),
                "1",
                notAfter,
                1,
                warning,
                List.of(),
                List.of());
    }

    /** The same member with another value in a field of its JSON. */
    public static MemberReport with(MemberReport view, String field, Object value) {
        return Tree.strict(
                        new FieldWriter().putAll(view.toMap()).put(field, value).toMap())
                .as(MemberReport.class);
    }

    private static Map<String, Object> disk(long freeBytes, long totalBytes) {
        return Map.of("content", "DATA", "freeBytes", freeBytes, "totalBytes", totalBytes);
    }

    private static EnsembleConfig config(int voters) {
        return topology(voters).initialConfig();
    }

    private static Topology topology(int voters) {
        return new Topology(
                "default", "myzk-zookeeper", "myzk-zookeeper-headless", "cluster.local", Ports.DEFAULT, voters);
    }
}
