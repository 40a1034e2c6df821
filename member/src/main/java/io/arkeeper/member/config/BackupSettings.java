package io.arkeeper.member.config;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.BackupSchedule;
import io.arkeeper.core.backup.BackupTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The chart's {@code backup}. All of it is in the environment, because it must fit the pod's mounts.
 *
 * @param variables what the rest was read from; they hold no secret
 * @param target empty where the members archive nothing
 * @param keys where the Secret with the encryption keys is mounted
 */
public record BackupSettings(
        Map<String, String> variables,
        Optional<BackupTarget> target,
        Optional<S3Settings> s3,
        Optional<Path> keys,
        Duration retention,
        BackupSchedule schedule) {

    private static final String TARGET = "ARKEEPER_BACKUP_TARGET";
    private static final String RETENTION_DAYS = "ARKEEPER_BACKUP_RETENTION_DAYS";
    private static final String SNAPSHOT_HOURS = "ARKEEPER_BACKUP_SNAPSHOT_HOURS";
    private static final String VERIFY_HOURS = "ARKEEPER_BACKUP_VERIFY_HOURS";
    private static final String KEYS = "ARKEEPER_BACKUP_KEYS";
    private static final String ENDPOINT = "ARKEEPER_BACKUP_S3_ENDPOINT";
    private static final String REGION = "ARKEEPER_BACKUP_S3_REGION";
    private static final String VIRTUAL_HOSTED = "ARKEEPER_BACKUP_S3_VIRTUAL_HOSTED";
    private static final String SECRET = "ARKEEPER_BACKUP_S3_SECRET";
    private static final String ENCRYPTION = "ARKEEPER_BACKUP_S3_ENCRYPTION";
    private static final String KMS_KEY = "ARKEEPER_BACKUP_S3_KMS_KEY";
    static final Set<String> VARIABLES = Set.of(
            TARGET,
            RETENTION_DAYS,
            SNAPSHOT_HOURS,
            VERIFY_HOURS,
            KEYS,
            ENDPOINT,
            REGION,
            VIRTUAL_HOSTED,
            SECRET,
            ENCRYPTION,
            KMS_KEY);

    /** @throws InvalidSetting where a variable cannot be used */
    public static BackupSettings read(Map<String, String> environment) {
        Map<String, String> given = new TreeMap<>(environment);
        given.keySet().retainAll(VARIABLES);
        return new BackupSettings(
                given,
                Optional.ofNullable(given.get(TARGET)).map(text -> BackupTarget.parse("backup.target", text)),
                Optional.ofNullable(given.get(SECRET))
                        .map(secret -> new S3Settings(
                                S3Settings.endpoint(given.getOrDefault(ENDPOINT, "")),
                                given.getOrDefault(REGION, "us-east-1"),
                                !Boolean.parseBoolean(given.get(VIRTUAL_HOSTED)),
                                Path.of(secret),
                                Optional.ofNullable(given.get(ENCRYPTION)),
                                Optional.ofNullable(given.get(KMS_KEY)))),
                Optional.ofNullable(given.get(KEYS)).map(Path::of),
                Duration.ofDays(number(given, RETENTION_DAYS, 7, 1)),
                new BackupSchedule(
                        Duration.ofHours(number(given, SNAPSHOT_HOURS, 24, 1)),
                        Duration.ofHours(number(given, VERIFY_HOURS, 24, 0))));
    }

    private static int number(Map<String, String> given, String name, int standard, int least) {
        String text = given.getOrDefault(name, Integer.toString(standard)).strip();
        if (!text.matches("\\d{1,6}") || Integer.parseInt(text) < least) {
            throw new InvalidSetting(name, "'" + text + "'", "a whole number from " + least, "use " + standard);
        }
        return Integer.parseInt(text);
    }
}
