package io.arkeeper.cli.ensemble.status;

import java.time.Duration;
import java.time.Instant;

/** The columns that the table of {@code status} can have. Each shows a field of the member's JSON. */
public enum Column {
    NAME("name"),
    ADDRESS("address"),
    NODE("node"),
    READY("ready"),
    ROLE("role"),
    EPOCH("epoch"),
    ZXID("zxid"),
    LAG("lag"),
    CONFIG("configVersion"),
    CLIENTS("connections"),
    DISK("diskUsedPercent"),
    RESTARTS("restarts"),
    SINCE("since"),
    REASON("reason");

    private final String field;

    Column(String field) {
        this.field = field;
    }

    String cell(MemberRow row, Instant now) {
        Object value = row.toMap().get(field);
        if (value == null) {
            return "-";
        }
        return switch (this) {
            case READY -> row.ready() ? "yes" : "no";
            case DISK -> value + "%";
            case SINCE -> age(Duration.between(Instant.parse(value.toString()), now));
            case REASON -> row.tableReason();
            default -> value.toString();
        };
    }

    /** As kubectl writes ages: the two largest units at most. */
    public static String age(Duration age) {
        long seconds = Math.max(0, age.toSeconds());
        if (seconds < 120) {
            return seconds + "s";
        }
        if (seconds < 7200) {
            return "%dm%ds".formatted(seconds / 60, seconds % 60);
        }
        long hours = seconds / 3600;
        return hours < 48 ? "%dh%dm".formatted(hours, seconds % 3600 / 60) : "%dd%dh".formatted(hours / 24, hours % 24);
    }
}
