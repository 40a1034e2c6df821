package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.top.TopReport.ClientLoad;
import io.arkeeper.cli.operation.top.TopReport.EndedSession;
import io.arkeeper.cli.operation.top.TopReport.Holder;
import io.arkeeper.cli.operation.top.TopReport.PathLoad;
import io.arkeeper.core.data.Subtrees;
import io.arkeeper.core.json.Tree;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds up the members' counts. Each member has its own clock and period, so rates are added, not requests. */
final class MergedCounts {
    private static final int TOP_PATH_PART = 5;

    /** One member's answer, and the seconds over which its requests are spread. */
    private record Part(String pod, Tree answer, double seconds) {}

    /** What one member has counted for a client or path. */
    private record Counted(Part part, Tree count) {
        double rate(String field) {
            return count.requiredNumber(field) / part.seconds();
        }
    }

    private final MemberAnswers members;
    private final Workloads workloads;
    private final Instant since;
    private final List<Part> parts;

    MergedCounts(MemberAnswers members, Workloads workloads) {
        this.members = members;
        this.workloads = workloads;
        this.since = Collections.min(members.answers().values().stream()
                .map(answer -> time(answer, "since"))
                .toList());
        this.parts = members.answers().entrySet().stream()
                .map(member -> new Part(
                        member.getKey(),
                        member.getValue(),
                        Math.max(
                                        1,
                                        Duration.between(from(member.getValue()), time(member.getValue(), "to"))
                                                .toMillis())
                                / 1000.0))
                .toList();
    }

    private Instant from(Tree answer) {
        return Collections.max(List.of(since, time(answer, "from")));
    }

    /**
     * @param sizes finds the subtrees of a period
     * @throws CommandFailure if no member has counted in the period
     */
    TopReport report(BiFunction<Instant, Instant, Subtrees> sizes) {
        Instant from =
                Collections.min(parts.stream().map(part -> from(part.answer())).toList());
        Instant to = Collections.max(
                parts.stream().map(part -> time(part.answer(), "to")).toList());
        if (!from.isBefore(to)) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "No member has counts for that period. They begin at %s, because a member keeps them for an hour and until it restarts; choose a time between then and now."
                            .formatted(since.truncatedTo(ChronoUnit.SECONDS)));
        }
        List<String> notes = notes();
        Subtrees subtrees = new Subtrees(Optional.empty(), Optional.empty(), List.of(), List.of());
        try {
            subtrees = sizes.apply(from, to);
            if (subtrees.to().isEmpty()) {
                notes.add("No member has measured the subtrees in this period.");
            }
        } catch (CommandFailure e) {
            notes.add("The subtrees are missing: " + e.getMessage());
        }
        return new TopReport(
                from,
                to,
                members.unanswered(),
                shorter(),
                notes,
                parts.stream()
                        .mapToDouble(part -> part.answer().requiredNumber("requests") / part.seconds())
                        .sum(),
                clients(),
                paths(),
                holders("watchers"),
                holders("ephemerals"),
                subtrees,
                ended());
    }

    private Map<String, Instant> shorter() {
        Map<String, Instant> shorter = new LinkedHashMap<>();
        parts.stream()
                .filter(part -> time(part.answer(), "since").isAfter(time(part.answer(), "from")))
                .forEach(part -> shorter.put(part.pod(), time(part.answer(), "since")));
        return shorter;
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>(members.failures().values());
        if (!shorter().isEmpty()) {
            notes.add(shorter().entrySet().stream()
                    .map(member -> member.getKey() + " at " + member.getValue().truncatedTo(ChronoUnit.SECONDS))
                    .collect(Collectors.joining(
                            ", ", "Earlier requests are missing, because the counts begin later: ", ".")));
        }
        for (Part part : parts) {
            long unattributed = part.answer().requiredNumber("unattributed");
            if (unattributed > 0) {
                notes.add(
                        "%s was too busy to count %d requests by client and path.".formatted(part.pod(), unattributed));
            }
            if (!part.answer().has("holders") && !shorter().containsKey(part.pod())) {
                notes.add(part.pod()
                        + " did not serve at the end of the period, so its watches and ephemeral nodes are missing.");
            } else if (part.answer().has("holders")
                    && !part.answer().tree("holders").has("watchers")) {
                notes.add(part.pod() + " does not count watches by session, because it has another watchManagerName.");
            }
        }
        if (parts.stream().anyMatch(part -> part.answer().isTrue("moreEnded"))) {
            notes.add("More sessions have ended than are listed.");
        }
        workloads.limit().ifPresent(notes::add);
        return notes;
    }

    private List<ClientLoad> clients() {
        return grouped(
                        "clients",
                        count -> List.of(
                                count.requiredText("address"),
                                count.text("user").orElse("")))
                .map(this::client)
                .sorted(Comparator.comparingDouble(
                                (ClientLoad load) -> load.rates().requests())
                        .reversed())
                .toList();
    }

    private ClientLoad client(List<Counted> counts) {
        Rates rates = rates("clients", counts);
        Map<String, Double> paths = new TreeMap<>();
        counts.forEach(each -> each.count()
                .text("topPath")
                .ifPresent(path -> paths.merge(path, each.rate("topPathRequests"), Double::sum)));
        return new ClientLoad(
                client(
                        counts.getFirst().count(),
                        Collections.min(counts.stream()
                                .map(each -> time(each.count(), "first"))
                                .toList()),
                        Collections.max(counts.stream()
                                .map(each -> time(each.count(), "last"))
                                .toList())),
                counts.stream()
                        .mapToInt(each -> each.count().number("sessions", 0))
                        .sum(),
                rates,
                paths.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .filter(top -> top.getValue() * TOP_PATH_PART >= rates.requests())
                        .map(Map.Entry::getKey));
    }

    private List<PathLoad> paths() {
        return grouped("paths", count -> count.requiredText("path"))
                .map(counts -> new PathLoad(counts.getFirst().count().requiredText("path"), rates("paths", counts)))
                .sorted(Comparator.comparingDouble(
                                (PathLoad load) -> load.rates().requests())
                        .reversed())
                .toList();
    }

    private Stream<List<Counted>> grouped(String ranking, Function<Tree, Object> key) {
        return parts.stream()
                .flatMap(part -> part.answer().requiredTree(ranking).trees("counts").stream()
                        .map(count -> new Counted(part, count)))
                .collect(
                        Collectors.groupingBy(each -> key.apply(each.count()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream();
    }

    private Rates rates(String ranking, List<Counted> counts) {
        double elsewhere = 0;
        for (Part part : parts) {
            boolean isListed =
                    counts.stream().anyMatch(each -> each.part().pod().equals(part.pod()));
            long unlisted = isListed ? 0 : part.answer().tree(ranking).requiredNumber("unlisted");
            elsewhere += (unlisted + part.answer().requiredNumber("unattributed")) / part.seconds();
        }
        return counts.stream()
                .map(each ->
                        new Rates(each.rate("reads"), each.rate("writes"), each.rate("bytes"), each.rate("missed")))
                .reduce(new Rates(0, 0, 0, elsewhere), Rates::plus);
    }

    /** A session that has just moved can be at two members. */
    private List<Holder> holders(String kind) {
        Set<String> listed = new HashSet<>();
        return parts.stream()
                .flatMap(part -> part.answer().tree("holders").trees(kind).stream()
                        .map(holder -> new Holder(
                                client(holder, time(part.answer(), "to"), time(part.answer(), "to")),
                                holder.requiredText("session"),
                                part.pod(),
                                holder.requiredNumber("count"))))
                .sorted(Comparator.comparingLong(Holder::count).reversed())
                .filter(holder -> listed.add(holder.session()))
                .toList();
    }

    /** Each member sees each end. The one that heard of the session last knows its client. */
    private List<EndedSession> ended() {
        Comparator<Tree> bySeen =
                Comparator.comparing(end -> end.instant("seen").orElse(Instant.MIN));
        return parts.stream()
                .flatMap(part -> part.answer().trees("ended").stream())
                .collect(Collectors.toMap(
                        end -> end.requiredText("session"), end -> end, BinaryOperator.maxBy(bySeen), TreeMap::new))
                .values()
                .stream()
                .map(end -> new EndedSession(
                        end.instant("seen").map(seen -> client(end, seen, seen)),
                        end.requiredText("session"),
                        time(end, "at"),
                        end.isTrue("expired"),
                        end.requiredNumber("ephemerals"),
                        end.texts("ephemeralPaths")))
                .sorted(Comparator.comparing(EndedSession::at).reversed())
                .toList();
    }

    private Client client(Tree caller, Instant first, Instant last) {
        return workloads.client(caller.requiredText("address"), caller.text("user"), first, last);
    }

    private static Instant time(Tree tree, String key) {
        return tree.required(key, Tree::instant);
    }
}
