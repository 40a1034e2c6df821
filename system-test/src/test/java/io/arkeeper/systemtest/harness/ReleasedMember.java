package io.arkeeper.systemtest.harness;

import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/**
 * A distribution that starts the member of a released commit until it is upgraded, then the one of this build. A
 * process that runs keeps its own jars.
 */
public final class ReleasedMember {

    private static final String ARGUMENTS = "member.args";
    private static final String HOME = "@HOME@";

    private final Path home;
    private final Path released;

    private ReleasedMember(Path home, Path released) {
        this.released = released;
        this.home = home;
    }

    /** The release from which users upgrade. */
    public static ReleasedMember last(Path home) throws IOException {
        return of(
                Files.readString(Checkout.root().resolve("scripts/last-release"))
                        .strip(),
                home);
    }

    /** Built from the checkout's history; the test is skipped where that history lacks the commit. */
    public static ReleasedMember of(String commit, Path home) throws IOException {
        Path checkout = Checkout.root();
        if (said(checkout, "git", "cat-file", "-e", commit + "^{commit}").isEmpty()) {
            String message = "SKIPPED: no upgrade was tried, because the history lacks commit " + commit;
            System.err.println(message);
            Assumptions.abort(message);
        }
        String built = said(checkout, "scripts/released", commit)
                .orElseThrow(() -> new IOException("scripts/released " + commit + " failed; run it to see why"));
        ReleasedMember member = new ReleasedMember(home, Path.of(built.strip()));
        member.rollBack();
        return member;
    }

    private static Optional<String> said(Path directory, String... command) throws IOException {
        Tool.Result result = Tool.of(command)
                .in(directory)
                .errorsApart()
                .within(Duration.ofMinutes(30))
                .run();
        return result.exitCode() == 0 ? Optional.of(result.output()) : Optional.empty();
    }

    private void take(Path distribution) throws IOException {
        String arguments = Files.readString(distribution.resolve(ARGUMENTS));
        Files.writeString(home.resolve(ARGUMENTS), arguments.replace(HOME, distribution.toString()));
    }

    public MemberDistribution distribution() {
        return new MemberDistribution(home);
    }

    /** Members that start from now on are of the released commit. */
    public void rollBack() throws IOException {
        take(released);
    }

    /** Members that start from now on are of this build. */
    public void upgrade() throws IOException {
        take(Checkout.member());
    }
}
