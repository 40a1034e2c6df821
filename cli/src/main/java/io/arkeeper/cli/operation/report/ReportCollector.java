package io.arkeeper.cli.operation.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleRecords;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.doctor.Diagnosis;
import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.operation.report.ReportResult.Missing;
import io.arkeeper.cli.operation.top.ApplicationList;
import io.arkeeper.cli.operation.top.LoadDoctor;
import io.arkeeper.cli.operation.top.Top;
import io.arkeeper.core.json.Tree;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the parts of one report. It adds them to the contents last, when all that must be masked is known. */
final class ReportCollector {
    private static final String APPLICATIONS = "applications.json";

    private final Ensemble ensemble;
    private final EnsembleRecords records;
    private final TimedRequests requests;
    private final Masker masker = new Masker();
    private final FieldFilter fields = new FieldFilter();
    private final ReportContents contents = new ReportContents(masker, ReportContents.MOST_IN_ALL);
    private final Map<String, Runnable> additions = new LinkedHashMap<>();
    private final Map<String, Object> versions = new LinkedHashMap<>();
    private final List<String> keptLogs = new ArrayList<>();

    /** @param secrets the names of those whose entries were masked */
    record Collected(String sentence, List<String> secrets, ReportContents contents) {}

    private record State(Diagnosis diagnosis, List<String> quotations) {}

    private record Log(LogFilter.Filtered lines, boolean isWhole) {}

    ReportCollector(Ensemble ensemble, TimedRequests requests) {
        this.ensemble = ensemble;
        this.records = ensemble.records();
        this.requests = requests;
    }

    Collected collect(Map<String, String> ownVersions, Instant now) {
        Future<State> askedState = requests.start(this::state);
        Future<Map<String, String>> platform = requests.start(records::versions);
        Future<Map<String, Object>> values = requests.start(records::values);
        Future<String> events = requests.start(() -> EventTable.of(records.events()));
        Map<String, Future<List<Tree>>> objects = requests.startAll(records.objects(), Function.identity());
        Future<Map<String, Future<List<byte[]>>>> secrets =
                requests.start(() -> requests.startAll(records.secrets(), Function.identity()));
        Future<Map<String, Future<Log>>> logs = requests.start(() ->
                requests.startAll(records.logs(), log -> new Log(LogFilter.of(log.text()), log.isWhole())));
        Future<List<MemberRequests>> members = requests.start(() -> ensemble.pods().stream()
                .map(pod -> MemberRequests.start(ensemble, pod, () -> configuredControlPort(values), requests))
                .toList());

        Map<String, Future<Map<String, Object>>> top = requests.startAll(top(), Function.identity());
        Future<ApplicationList> applications = requests.start(() -> ApplicationList.read(ensemble));

        Optional<State> state = requests.await("status and findings", askedState);
        state.ifPresent(known -> addState(known.diagnosis(), now));
        versions.putAll(ownVersions);
        requests.await("versions of the platform", platform).ifPresent(versions::putAll);
        additions.put("versions.yaml", () -> contents.yaml("versions.yaml", versions));
        addFiltered("values.yaml", values, fields::values);
        add("events.txt", events, table -> contents.text("events.txt", table, false));
        objects.forEach((kind, asked) -> addFiltered("objects/" + kind + ".yaml", asked, fields::objects));
        requests.await("logs", logs).ifPresent(all -> all.forEach(this::addLog));
        requests.await("members", members).ifPresent(all -> all.forEach(this::addMember));
        top.forEach((name, asked) ->
                add(name, asked, counts -> contents.json(name, ClientTexts.maskTop(name, counts))));

        requests.await(APPLICATIONS, applications)
                .filter(list -> !list.applications().isEmpty())
                .ifPresent(list -> additions.put(
                        APPLICATIONS,
                        () -> contents.json(APPLICATIONS, ClientTexts.maskTop(APPLICATIONS, list.toMap()))));
        List<String> searched = maskSecrets(secrets);
        fields.addMaskedTo(masker);
        state.ifPresent(known -> maskQuotations(known.quotations()));
        requests.missing().forEach(contents::missing);
        additions.forEach(this::guarded);
        String sentence = state.map(known -> known.diagnosis().status().sentence())
                .orElse("The state of the ensemble is not known.");
        return new Collected(masker.mask(sentence), searched, contents);
    }

    private Map<String, Supplier<Map<String, Object>>> top() {
        Top top = new Top(ensemble);
        return new TreeMap<>(Map.of(
                "top/last-minute.json", () -> top.read(Duration.ofMinutes(1)).toMap(),
                "top/last-hour.json", () -> top.read(Duration.ofHours(1)).toMap(),
                "top/series.json", () -> top.series().toMap()));
    }

    /** A member that crashes again changes what is quoted, so that is read before and after. */
    private State state() {
        List<String> before = records.quotations();
        Diagnosis diagnosis = new LoadDoctor(ensemble, ClientTexts::maskUser, ClientTexts::maskPath).diagnose();
        return new State(
                diagnosis,
                Stream.concat(before.stream(), records.quotations().stream()).toList());
    }

    private static int configuredControlPort(Future<Map<String, Object>> values) {
        return values.state() == Future.State.SUCCESS && values.resultNow().get("controlPort") instanceof Number port
                ? port.intValue()
                : Ensemble.USUAL_CONTROL_PORT;
    }

    private void addState(Diagnosis found, Instant now) {
        Diagnosis diagnosis = new Diagnosis(
                found.status(),
                found.findings().stream().map(ReportCollector::withoutValues).toList());
        additions.put(
                "status.txt",
                () -> contents.text("status.txt", diagnosis.status().table(now), false));
        additions.put(
                "status.json",
                () -> contents.json("status.json", diagnosis.status().toMap()));
        additions.put("findings.yaml", () -> contents.yaml("findings.yaml", diagnosis.toMap()));
    }

    /** The sentence about a manual edit quotes the values of any field, and the advice on an init container quotes its log. */
    private static Finding withoutValues(Finding finding) {
        return finding.code() == FindingCode.EDITED
                ? new Finding(
                        finding.code(),
                        finding.severity(),
                        finding.pod(),
                        "An object differs from the release: %s. status.json names it under `edited`."
                                .formatted(Masker.MASK),
                        finding.advice())
                : finding.withLogReplacedBy(Masker.MASK);
    }

    private <T> void add(String name, Future<T> asked, Consumer<T> addition) {
        requests.await(name, asked).ifPresent(answer -> additions.put(name, () -> addition.accept(answer)));
    }

    private <T> void addFiltered(String name, Future<T> asked, Function<T, Object> filter) {
        requests.await(name, asked)
                .ifPresent(answer -> guarded(name, () -> {
                    Object filtered = filter.apply(answer);
                    additions.put(name, () -> contents.yaml(name, filtered));
                }));
    }

    private void addLog(String pod, Future<Log> asked) {
        String name = "logs/" + pod + ".log";
        requests.await(name, asked).ifPresent(log -> {
            keptLogs.add(log.lines().text());
            additions.put(name, () -> contents.log(name, log.lines(), !log.isWhole()));
        });
    }

    private void addMember(MemberRequests member) {
        String folder = "members/" + member.pod();
        String name = folder + "/state.json";
        requests.await(name, member.report()).ifPresent(report -> {
            OldMembers.refuse(List.of(report)); // it may take a password for a user's name, which is not masked
            versions.put(
                    member.pod(),
                    "Arkeeper %s, ZooKeeper %s"
                            .formatted(
                                    report.version().orElse("?"),
                                    report.zookeeper().orElse("?")));
            additions.put(name, () -> contents.json(name, report.toMap()));
        });
        addAnswer(folder + "/metrics.txt", member.metrics());
        addAnswer(folder + "/threads.txt", member.threads());
    }

    private void addAnswer(String name, Future<String> asked) {
        add(name, asked, text -> contents.text(name, text, text.getBytes(UTF_8).length >= HttpGet.LONGEST_BODY));
    }

    private List<String> maskSecrets(Future<Map<String, Future<List<byte[]>>>> secrets) {
        List<String> searched = new ArrayList<>();
        requests.await("Secrets, to mask their entries", secrets)
                .orElse(Map.of())
                .forEach((name, asked) -> requests.await("Secret %s, to mask its entries".formatted(name), asked)
                        .filter(entries -> !entries.isEmpty())
                        .ifPresent(entries -> {
                            entries.forEach(masker::add);
                            searched.add(name);
                        }));
        return searched;
    }

    /** The last words of a member may be a line that its log in the report does not have. */
    private void maskQuotations(List<String> quotations) {
        quotations.stream()
                .filter(quoted -> keptLogs.stream().noneMatch(log -> log.contains(quoted + "\n")))
                .forEach(masker::addExactly);
    }

    /** Unexpected content costs one file, not the report. */
    private void guarded(String name, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            contents.missing(new Missing(name, TimedRequests.why(e)));
        }
    }
}
