package io.arkeeper.member.backup.program;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.BackupTarget;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.MomentParser;
import io.arkeeper.core.backup.Outline;
import io.arkeeper.core.backup.TimelineId;
import io.arkeeper.core.identity.BackupOwner;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.PresentData;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Catalog;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.client.ControlPort;
import io.arkeeper.member.client.SuperuserLogin;
import io.arkeeper.member.config.BackupSettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;

/** What the command asks for, together with what the member's control port has told it. */
record ProgramRequest(Map<String, Object> fields) {

    Optional<String> text(String key) {
        return Optional.ofNullable(fields.get(key)).map(String::valueOf);
    }

    boolean isTrue(String key) {
        return Boolean.TRUE.equals(fields.get(key));
    }

    String required(String key) {
        return text(key)
                .orElseThrow(() -> new InvalidSetting(
                        "the request lacks '%s'; use the command of the image's version".formatted(key)));
    }

    List<String> texts(String key) {
        return fields.get(key) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    ControlPort control() {
        return new ControlPort(required("control"));
    }

    ZooKeeper superuser() throws IOException, InterruptedException {
        return new SuperuserLogin(required("user"), required("pod"), required("client"), control()).open();
    }

    /** The command has refused future times already, by its own clock. */
    Moment moment(String key) {
        return new MomentParser(now().plus(Duration.ofDays(1)), ZoneOffset.UTC)
                .parse(text(key).orElse("latest"));
    }

    private Instant now() {
        return text("now").map(Instant::parse).orElseGet(Instant::now);
    }

    /** Whether it is about the backup that this ensemble writes to. */
    boolean isOwnTarget() {
        return text("folder").or(() -> text("from")).isEmpty();
    }

    /** What the ensemble holds; empty if the program runs without one. */
    Optional<PresentData> present() {
        return Tree.strict(fields).child("present").map(each -> each.as(PresentData.class));
    }

    /** Those of this ensemble, with what they use. */
    List<ApplicationsReport.State> applications() {
        return Tree.strict(fields)
                .tree("applications")
                .as(ApplicationsReport.class)
                .applications();
    }

    /** The names of the applications that are enforced, by their paths. */
    Map<String, String> protectedPaths() {
        Map<String, String> names = new TreeMap<>();
        applications().stream()
                .map(ApplicationsReport.State::application)
                .filter(application -> !application.reportOnly())
                .forEach(application -> application.roots().forEach(root -> names.put(root, application.name())));
        return names;
    }

    /** As the user sees it: by the command's clock, and with what the leader knows. */
    Catalog catalog(Archive archive) throws IOException {
        Catalog catalog = archive.catalog(now());
        return present().map(catalog::knowing).orElse(catalog);
    }

    /** Only the timeline that the user has named, if any. */
    Catalog chosen(Catalog catalog) {
        return text("timeline").map(Integer::valueOf).map(catalog::only).orElse(catalog);
    }

    /** The moment that the user asked for. */
    Replay replay(Catalog catalog, Dialogue dialogue) throws IOException {
        Replay replay = isTrue("acceptDigestMismatch")
                ? Replay.despiteMismatch(moment("at"), catalog.archive(), chosen(catalog), dialogue::say)
                : Replay.to(moment("at"), catalog.archive(), chosen(catalog), dialogue::say);
        requireOwn(replay.timeline(), catalog);
        replay.mismatch()
                .ifPresent(
                        what -> dialogue.warn(
                                what
                                        + ". Some restored znodes may be wrong or missing, and the digest does not show which; check the data afterwards"));
        return replay;
    }

    /**
     * Without the timelines that need {@code --from}.
     *
     * @throws InvalidSetting where none is left
     */
    List<Outline> own(Catalog chosen, Catalog all) {
        List<Outline> own = chosen.timelines().stream()
                .filter(timeline -> mayUse(timeline.id(), all))
                .toList();
        if (own.isEmpty()) {
            requireOwn(chosen.timelines().getLast().id(), all);
        }
        return own;
    }

    /** Another ensemble's data need {@code --from}, except in a full restore that takes its backup over and says so. */
    private boolean mayUse(TimelineId timeline, Catalog catalog) {
        if (!isOwnTarget() || !fields.containsKey("ensembles")) {
            return true;
        }
        BackupOwner owner = new BackupOwner(Stream.concat(texts("ensembles").stream(), texts("replaced").stream())
                .toList());
        List<TimelineId> all = catalog.timelines().stream().map(Outline::id).toList();
        boolean takesOver = text("path").isEmpty() && !owner.owns(all.getLast(), all);
        return takesOver || owner.owns(timeline, all);
    }

    void requireOwn(TimelineId replayed, Catalog catalog) {
        if (!mayUse(replayed, catalog)) {
            throw new InvalidSetting(
                    "this moment was archived by %s, and nothing shows that its data are this ensemble's; to use them all the same, add --from %s. Nothing was changed"
                            .formatted(BackupOwner.writerOf(replayed), catalog.archive()));
        }
    }

    Archive archive(Dialogue dialogue) throws IOException {
        if (text("folder").isPresent()) {
            return new Archive(new CarriedFolder(required("folder"), dialogue), keys());
        }
        if (text("from").isEmpty()) {
            return ownArchive().withRepeatedReads(dialogue::say);
        }
        BackupTarget named = BackupTarget.parse("--from", required("from"));
        Archive archive = Archive.at(named, settings().s3(), keys()).withRepeatedReads(dialogue::say);
        Optional<BackupTarget> above = named.aboveFormatFolder();
        return above.isPresent() && archive.timelines().isEmpty() // a target may itself be called v1
                ? Archive.at(above.get(), settings().s3(), keys()).withRepeatedReads(dialogue::say)
                : archive;
    }

    /** @throws InvalidSetting where the ensemble has none */
    Archive ownArchive() {
        BackupTarget target = settings()
                .target()
                .orElseThrow(() -> new InvalidSetting(
                        "this ensemble has no backup; set backup.target, or name a backup with --from"));
        return Archive.at(target, settings().s3(), keys());
    }

    private Keys keys() {
        return new Keys(settings().keys(), texts("keys"));
    }

    private BackupSettings settings() {
        Map<String, String> variables = new TreeMap<>();
        if (fields.get("settings") instanceof Map<?, ?> given) {
            given.forEach((name, value) -> variables.put(name.toString(), value.toString()));
        }
        return BackupSettings.read(variables);
    }
}
