package io.arkeeper.cli.ensemble.health;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.report.MemberReport;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The check of the members' versions, which each operation makes before it changes data. Older members lack routes and
 * safeguards that the operations rely on, and ignore the fields of a request that they do not know.
 *
 * <p>Only a reported release number counts. A member that does not answer passes, because repairs are needed just then, and so
 * does a development build.
 */
public final class OldMembers {
    private static final String OLDEST = "0.6.0";
    public static final String ADVICE = "upgrade to " + OLDEST + " first, with the bundle of that version";
    private static final Pattern BEFORE_OLDEST = Pattern.compile("0\\.[0-5]\\..*");

    private OldMembers() {}

    public static boolean isOld(MemberReport member) {
        return member.version().filter(BEFORE_OLDEST.asMatchPredicate()).isPresent();
    }

    /** Names each of these members that is too old. */
    public static Optional<String> sentence(Collection<MemberReport> members) {
        String old = members.stream()
                .filter(OldMembers::isOld)
                .map(member ->
                        "%s (%s)".formatted(member.name(), member.version().orElseThrow()))
                .sorted()
                .collect(Collectors.joining(", "));
        return old.isEmpty() ? Optional.empty() : Optional.of("members are older than %s: %s".formatted(OLDEST, old));
    }

    /** @throws CommandFailure if one of these members is too old */
    public static void refuse(Collection<MemberReport> members) {
        sentence(members).ifPresent(old -> {
            throw new CommandFailure(ExitCode.BAD_INPUT, "these %s; %s. Nothing was changed".formatted(old, ADVICE));
        });
    }
}
