package io.arkeeper.core.backup;

import io.arkeeper.core.database.Zxid;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
/**
 * {@code backup} in the leader's {@code /api/v1/member}.
 *
 * @param archived the newest archived transaction
 * @param lag how long a committed transaction has waited to be archived; zero where none waits
 * @param snapshotAt when the newest snapshot ended
 * @param verifiedAt when a verification last passed
 * @param problem why transactions or snapshots are not archived
 * @param verificationProblem why the last verification failed or could not run
 */
public record BackupState(String target, Optional<Position> archived, Duration lag, Optional<Instant> snapshotAt,
        Optional<Instant> verifiedAt, Optional<String> problem, Optional<String> verificationProblem) {

    private static final Duration TOO_LATE = Duration.ofMinutes(1);

    public static BackupState of(Map<?, ?> fields) {
        Function<String, Optional<String>> text = key -> Optional.ofNullable(fields.get(key)).map(String::valueOf);
        return new BackupState(text.apply("target").orElse(""),
                text.apply("archivedZxid").flatMap(zxid -> text.apply("archivedAt").map(at -> new Position(Long.decode(zxid), Instant.parse(at)))),
                Duration.ofMillis(text.apply("lagMillis").map(Long::parseLong).orElse(0L)),
                text.apply("snapshotAt").map(Instant::parse), text.apply("verifiedAt").map(Instant::parse), text.apply("problem"), text.apply("verificationProblem"));
    }

    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("target", target);
        archived.ifPresent(newest -> fields.put("archivedZxid", Zxid.text(newest.zxid())));
        archived.ifPresent(newest -> fields.put("archivedAt", newest.time().toString()));
        fields.put("lagMillis", lag.toMillis());
        snapshotAt.ifPresent(at -> fields.put("snapshotAt", at.toString()));
        verifiedAt.ifPresent(at -> fields.put("verifiedAt", at.toString()));
        problem.ifPresent(sentence -> fields.put("problem", sentence));
        verificationProblem.ifPresent(sentence -> fields.put("verificationProblem", sentence));
        return fields;
    }

    /** @param now by the leader's clock */
    public String sentence(Instant now) {
        return "backup in %s: newest transaction %s, newest snapshot %s, last verification %s"
                .formatted(target, ago(archived.map(Position::time), now), ago(snapshotAt, now), ago(verifiedAt, now));
    }

    /** What an operator has to fix. */
    public List<String> warnings() {
        Optional<String> slow = Optional.of(lag).filter(waited -> waited.compareTo(TOO_LATE) > 0)
                .map(waited -> "the backup is %s behind; check the speed of %s".formatted(text(waited), target));
        return Stream.of(problem.map(why -> "the backup fails: " + why).or(() -> slow), verificationProblem).flatMap(Optional::stream).toList();
    }

    private static String ago(Optional<Instant> time, Instant now) {
        return time.map(then -> text(Duration.between(then, now)) + " ago").orElse("none");
    }

    private static String text(Duration time) {
        if (time.toMinutes() < 2) {
            return Math.max(0, time.toSeconds()) + " s";
        }
        return time.toHours() < 2 ? time.toMinutes() + " min" : time.toHours() + " h";
    }
}
