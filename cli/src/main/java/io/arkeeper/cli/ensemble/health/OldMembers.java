package io.arkeeper.cli.ensemble.health;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.report.MemberReport;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The check of the members' versions, which each operation makes before it changes data. Older members lack routes and
 * safeguards that the operations rely on, and ignore the fields of a request that they do not know.
 *
 * <p>Only a reported release number counts. A member that does not answer passes, because repairs are needed just then, and so
 * does a development build.
 */
public final class OldMembers {
    public static final String OLDEST = "0.6.0";
    private static final Pattern BEFORE_OLDEST = Pattern.compile("0\\.[0-5]\\..*");

    private OldMembers() {}

    public static boolean isOld(MemberReport member) {
        return member.version().filter(BEFORE_OLDEST.asMatchPredicate()).isPresent();
    }

    /** Those of these members that are too old, with their versions. */
    public static Optional<String> named(Collection<MemberReport> members) {
        return members.stream()
                .filter(OldMembers::isOld)
                .map(member ->
                        "%s (%s)".formatted(member.name(), member.version().orElseThrow()))
                .sorted()
                .reduce((first, next) -> first + ", " + next);
    }

    /** @throws CommandFailure that names each of these members that is too old */
    public static void refuse(Collection<MemberReport> members) {
        named(members).ifPresent(old -> {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "these members are older than %s: %s; upgrade to %s first, with the bundle of that version. Nothing was changed"
                            .formatted(OLDEST, old, OLDEST));
        });
    }
}
