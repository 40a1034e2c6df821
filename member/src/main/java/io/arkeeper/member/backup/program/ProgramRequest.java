package io.arkeeper.member.backup.program;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.BackupTarget;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.MomentParser;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.config.BackupSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    /** The command has refused future times already, by its own clock. */
    Moment moment() {
        return new MomentParser(Instant.now().plus(Duration.ofDays(1)), ZoneOffset.UTC)
                .parse(text("at").orElse("latest"));
    }

    /** Whether it is about the backup that this ensemble writes to. */
    boolean isOwnTarget() {
        return text("folder").or(() -> text("from")).isEmpty();
    }

    Archive archive(Dialogue dialogue) {
        Map<String, String> variables = new TreeMap<>();
        if (fields.get("settings") instanceof Map<?, ?> given) {
            given.forEach((name, value) -> variables.put(name.toString(), value.toString()));
        }
        BackupSettings settings = BackupSettings.read(variables);
        Keys keys = new Keys(settings.keys(), texts("keys"));
        if (text("folder").isPresent()) {
            return new Archive(new CarriedFolder(required("folder"), dialogue), keys);
        }
        BackupTarget target = text("from")
                .map(url -> BackupTarget.parse("--from", url))
                .or(settings::target)
                .orElseThrow(() -> new InvalidSetting(
                        "this ensemble has no backup; set backup.target, or name a backup with --from"));
        return Archive.at(target, settings.s3(), keys);
    }
}
