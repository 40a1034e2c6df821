package io.arkeeper.systemtest.harness;

import io.arkeeper.cli.MemberTraining;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The member as these tests start it hundreds of times: with its AOT cache, and only with the C1 compiler. */
public final class QuickMember {

    public static final MemberDistribution DISTRIBUTION = create();

    private QuickMember() {}

    private static MemberDistribution create() {
        MemberDistribution built = new MemberDistribution(Checkout.member());
        try {
            MemberTraining.train(built);
            List<String> arguments = built.java(List.of("-XX:TieredStopAtLevel=1")).stream()
                    .skip(1)
                    .map(argument -> '"' + argument + '"')
                    .toList();
            Path home = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "quick-member-");
            Files.write(home.resolve("member.args"), arguments);
            return new MemberDistribution(home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
