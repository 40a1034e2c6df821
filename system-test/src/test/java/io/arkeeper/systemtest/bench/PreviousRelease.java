package io.arkeeper.systemtest.bench;

import io.arkeeper.cli.MemberTraining;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The release that benchmarks run beside this version. */
final class PreviousRelease {

    static final String VERSION = "0.6.0";

    private static final String COMMIT = "81ff2ae6";

    private PreviousRelease() {}

    /** Builds its member's distribution, unless this checkout has it. */
    static Path member() throws IOException {
        Tool.Result built = Tool.of("scripts/released", COMMIT)
                .in(Checkout.root())
                .errorsApart()
                .within(Duration.ofMinutes(30))
                .run();
        if (built.exitCode() != 0) {
            throw new IOException("scripts/released %s failed; run it to see why".formatted(COMMIT));
        }
        Path home = Path.of(built.output().strip());
        MemberTraining.train(new MemberDistribution(home));
        return home;
    }
}
