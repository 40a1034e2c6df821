package io.arkeeper.systemtest.twin;

import static io.arkeeper.systemtest.twin.Role.FIRST_FOLLOWER;
import static io.arkeeper.systemtest.twin.Role.SECOND_FOLLOWER;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One case of the twin test. Its {@link #name()} says all about it: {@code pause:leader/term/defaults/3s}. In a name,
 * {@code +} joins causes that come together, and a comma joins causes that come in turn.
 *
 * @param inTurn whether the second cause begins when the first has gone
 * @param when the moment at which the first cause begins
 * @param duration of each cause
 */
record Disturbance(List<Cause> causes, boolean inTurn, When when, With with, Duration duration) {

    /** Running members notice deleted files within a minute, and then write a snapshot. */
    static final Duration UNTIL_NOTICED = Duration.ofSeconds(75);

    private static final Pattern NAME = Pattern.compile(
            "(?<causes>[a-z-]+:[a-z-]+([+,][a-z-]+:[a-z-]+)?)/(?<when>[a-z-]+)/(?<with>[a-z-]+)/(?<seconds>[0-9]{1,5})s");

    enum What {
        PAUSE("a pause"),
        KILL("a kill"),
        LOST_PACKETS("a loss of some packets"),
        ISOLATION("a loss of all packets"),
        SLOW_DISK("a slow disk"),
        HANGING_DISK("a hanging disk"),
        FULL_DISK("a full disk"),
        READ_ERRORS("errors of reading"),
        WRITE_ERRORS("errors of writing"),
        DELETED_LOGS("deleted logs"),
        DELETED_SNAPSHOTS("deleted snapshots"),
        POWER_CUT("a power cut"),
        POWER_CUT_AFTER_JOURNAL("a power cut just after a commit of the file system's journal");

        private final String words;

        What(String words) {
            this.words = words;
        }

        boolean deletesFiles() {
            return this == DELETED_LOGS || this == DELETED_SNAPSHOTS;
        }
    }

    enum Where {
        LEADER("the leader", Role.LEADER),
        FOLLOWER("a follower", FIRST_FOLLOWER),
        FOLLOWERS("both followers", FIRST_FOLLOWER, SECOND_FOLLOWER),
        MAJORITY("the leader and a follower", Role.LEADER, SECOND_FOLLOWER),
        ALL("all servers", Role.values());

        private final String words;

        @SuppressWarnings("ImmutableEnumChecker") // of List.of
        private final List<Role> roles;

        Where(String words, Role... roles) {
            this.words = words;
            this.roles = List.of(roles);
        }
    }

    /** {@link Moments} forces them. */
    enum When {
        TERM("during a term"),
        PROPOSAL("while a proposal is in flight"),
        NEW_LOG("after a new log has begun, and before its snapshot"),
        START("while the servers that it hits load their files"),
        ELECTION("during the election after a kill of the leader"),
        FULL_COPY("while a follower stores a full copy");

        private final String words;

        When(String words) {
            this.words = words;
        }

        boolean needsPeers() {
            return this == ELECTION || this == FULL_COPY;
        }
    }

    enum With {
        DEFAULTS("the defaults"),
        NO_FORCE_SYNC("forceSync=no"),
        LOG_VOLUME("a log volume"),
        SINGLE_SERVER("a single server");

        private final String words;

        With(String words) {
            this.words = words;
        }

        List<Role> roles() {
            return this == SINGLE_SERVER ? List.of(Role.LEADER) : List.of(Role.values());
        }
    }

    record Cause(What what, Where where) {}

    Disturbance {
        if (with == With.SINGLE_SERVER
                && (when.needsPeers() || causes.stream().anyMatch(cause -> cause.where() != Where.LEADER))) {
            throw new IllegalArgumentException(
                    "a single server is the leader, and has neither an election nor a full copy");
        }
    }

    static Disturbance named(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'%s' is no case; expected WHAT:WHERE/WHEN/WITH/SECONDS, as in pause:leader/term/defaults/3s"
                            .formatted(name));
        }
        return new Disturbance(
                Stream.of(parts.group("causes").split("[+,]"))
                        .map(cause -> cause.split(":"))
                        .map(cause -> new Cause(valueOf(cause[0], What.values()), valueOf(cause[1], Where.values())))
                        .toList(),
                name.contains(","),
                valueOf(parts.group("when"), When.values()),
                valueOf(parts.group("with"), With.values()),
                Duration.ofSeconds(Long.parseLong(parts.group("seconds"))));
    }

    private static <T extends Enum<T>> T valueOf(String label, T[] values) {
        return Stream.of(values)
                .filter(value -> label(value).equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'%s' is unknown; expected one of %s"
                        .formatted(
                                label, Stream.of(values).map(Disturbance::label).toList())));
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String name() {
        String all = causes.stream()
                .map(cause -> label(cause.what()) + ":" + label(cause.where()))
                .collect(Collectors.joining(inTurn ? "," : "+"));
        return "%s/%s/%s/%ds".formatted(all, label(when), label(with), duration.toSeconds());
    }

    String inWords() {
        String all = causes.stream()
                .map(cause -> cause.what().words + " on " + cause.where().words)
                .collect(Collectors.joining(inTurn ? " and then " : " and "));
        return "%s, for %d s, %s, with %s".formatted(all, duration.toSeconds(), when.words, with.words);
    }

    /** The causes that begin together, in their order. */
    List<List<Cause>> stages() {
        return inTurn ? causes.stream().map(List::of).toList() : List.of(causes);
    }

    /** The deletions that members have no time to make up for. A server that loads its files has no tree yet. */
    List<Cause> unnoticedDeletions() {
        boolean isFirstNoticed = inTurn && when != When.START && duration.compareTo(UNTIL_NOTICED) >= 0;
        return causes.stream()
                .skip(isFirstNoticed ? 1 : 0)
                .filter(cause -> cause.what().deletesFiles())
                .toList();
    }

    static List<Role> rolesOf(List<Cause> some) {
        return some.stream()
                .flatMap(cause -> cause.where().roles.stream())
                .distinct()
                .toList();
    }
}
