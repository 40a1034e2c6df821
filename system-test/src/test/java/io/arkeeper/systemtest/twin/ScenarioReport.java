package io.arkeeper.systemtest.twin;

import io.arkeeper.systemtest.twin.Effects.Client;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums up runs of scenarios, for {@code docs/what-happens.md} and its translation. Each scenario has run equally often. */
record ScenarioReport(List<ScenarioRun> runs) {

    private static final String ENGLISH = """
            Three members and three plain servers get each disturbance at the same moment. Each side has 36 Curator clients, each
            with a `LeaderLatch` of its own: 18 long sessions of 18 and 30 s, and 18 short ones of 4 and 6 s, spread evenly over the
            servers. A third of the clients write four times a second. A disconnected client loses its latch, and a session counts as
            expired when Curator reports `LOST`. Each cell shows **members / plain ZooKeeper,** as the sum of %d runs, so of %d sessions.
            The last column shows the longest wait in any run.

            | Disturbance | Long sessions disconnected | Short sessions disconnected | Long sessions expired | Short sessions expired \
            | Runs with an election | Full copies | Longest wait of a write, s |
            |---|---|---|---|---|---|---|---|
            %s
            Acknowledged writes that were lost: %s. The longest time for which a latch had two holders, in ms: %s.
            """;

    private static final String CHINESE = """
            三个成员和三台原版 ZooKeeper 服务器在同一时刻受到同样的干扰。每一方有 36 个 Curator 客户端，各有自己的 `LeaderLatch`：\
            18 个长会话（18 秒和 30 秒）和 18 个短会话（4 秒和 6 秒），平均分布在各台服务器上。三分之一的客户端每秒写入四次。\
            断开连接的客户端会失去 latch；Curator 报告 `LOST` 时，会话算作过期。每格的数字是**成员 / 原版 ZooKeeper**，\
            为 %d 次运行（即 %d 个会话）的总和。最后一列是所有运行中最长的等待时间。

            | 干扰 | 断开的长会话 | 断开的短会话 | 过期的长会话 | 过期的短会话 | 发生选举的运行次数 | 获取全量数据 | 写入的最长等待（秒） |
            |---|---|---|---|---|---|---|---|
            %s
            丢失的已确认写入：%s。一个 latch 同时有两个持有者的最长时间（毫秒）：%s。
            """;

    String english() {
        return page(ENGLISH, Scenario::english);
    }

    String chinese() {
        return page(CHINESE, Scenario::chinese);
    }

    private String page(String text, Function<Scenario, String> name) {
        List<ScenarioRun> ofFirst = of(runs.getFirst().scenario()).runs();
        return text.formatted(
                ofFirst.size(),
                ofFirst.stream()
                        .mapToLong(run -> run.members().count(Client::isLong))
                        .sum(),
                rows(name, ScenarioReport::summary),
                sum(Effects::lostWrites),
                both(side -> Long.toString(longest(side, Effects::longestSharedLatch))));
    }

    private Stream<String> summary() {
        return Stream.of(
                count(client -> client.isDisconnected() && client.isLong()),
                count(client -> client.isDisconnected() && !client.isLong()),
                count(client -> client.isExpired() && client.isLong()),
                count(client -> client.isExpired() && !client.isLong()),
                sum(effects -> effects.hadElection() ? 1 : 0),
                sum(Effects::fullCopies),
                both(side -> String.format(
                        Locale.ROOT, "%.1f", longest(side, effects -> effects.longestWrite(_ -> true)) / 1e3)));
    }

    /** The disconnected sessions by their kind, for developers. */
    String details() {
        return """
                Disconnected sessions, members / plain. L is at the former leader, and O at another server.

                | Scenario | Runs | 30 s idle L | 30 s idle O | 30 s writing L | 30 s writing O \
                | 18 s idle L | 18 s idle O | 18 s writing L | 18 s writing O \
                | short idle L | short idle O | short writing L | short writing O | Truncations |
                |---|---|---|---|---|---|---|---|---|---|---|---|---|---|---|
                """ + rows(Scenario::label, ScenarioReport::byKind);
    }

    private Stream<String> byKind() {
        Stream<String> counts = Stream.of(List.of(30L), List.of(18L), List.of(4L, 6L))
                .flatMap(seconds -> Stream.of(false, true)
                        .flatMap(writes -> Stream.of(true, false)
                                .map(atLeader -> count(client -> client.isDisconnected()
                                        && seconds.contains(client.session().toSeconds())
                                        && client.writes() == writes
                                        && client.wasAtLeader() == atLeader))));
        return Stream.of(Stream.of(Integer.toString(runs.size())), counts, Stream.of(sum(Effects::truncations)))
                .flatMap(cells -> cells);
    }

    private String rows(Function<Scenario, String> name, Function<ScenarioReport, Stream<String>> cells) {
        return runs.stream()
                .map(ScenarioRun::scenario)
                .distinct()
                .map(scenario -> Stream.concat(Stream.of(name.apply(scenario)), cells.apply(of(scenario)))
                        .collect(Collectors.joining(" | ", "| ", " |\n")))
                .collect(Collectors.joining());
    }

    private ScenarioReport of(Scenario scenario) {
        return new ScenarioReport(
                runs.stream().filter(run -> run.scenario() == scenario).toList());
    }

    private String count(Predicate<Client> wanted) {
        return sum(effects -> effects.count(wanted));
    }

    private String sum(ToLongFunction<Effects> count) {
        return both(side -> Long.toString(side.mapToLong(count).sum()));
    }

    private static long longest(Stream<Effects> side, Function<Effects, Duration> time) {
        return side.map(time).mapToLong(Duration::toMillis).max().orElseThrow();
    }

    private String both(Function<Stream<Effects>, String> figure) {
        return figure.apply(runs.stream().map(ScenarioRun::members)) + " / "
                + figure.apply(runs.stream().map(ScenarioRun::plain));
    }
}
