package io.arkeeper.systemtest.twin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** An hour of drawn cases, or what {@code scripts/twin} asks for. It goes on after a finding. */
@EnabledIfSystemProperty(named = "twin.report", matches = ".+", disabledReason = "`make twin` runs it")
final class LongTwinST {

    private final List<Result> results = new ArrayList<>();

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void membersAreNotWorseThanPlainServers() throws Exception {
        Instant start = Instant.now();
        List<Disturbance> named = property("twin.cases").stream()
                .flatMap(names -> names.equals("sample") ? TwinST.SAMPLE.stream() : Stream.of(names.split(" +")))
                .map(Disturbance::named)
                .toList();
        try (Twins twins = Twins.onThisMachine()) {
            if (named.isEmpty()) {
                runDrawn(twins, start.plus(Duration.ofMinutes(number("twin.minutes", 60))));
            } else {
                runNamed(twins, named);
            }
        }
        String report = new TwinReport(Duration.between(start, Instant.now()), results).text();
        System.out.print(report);
        if (property("twin.report").isPresent()) {
            Files.writeString(Path.of(property("twin.report").get()), report);
        }
        List<Result> failed =
                results.stream().filter(result -> !result.hasPassed()).toList();
        assertThat(failed)
                .withFailMessage(() -> "%d of %d cases failed:%n%s"
                        .formatted(
                                failed.size(),
                                results.size(),
                                failed.stream().map(Result::details).collect(Collectors.joining())))
                .isEmpty();
    }

    private void runDrawn(Twins twins, Instant end) throws IOException, InterruptedException {
        long seed = number("twin.seed", Instant.now().getEpochSecond());
        do {
            results.add(twins.run(Catalogue.draw(seed), "seed " + seed));
            seed++;
        } while (Instant.now().isBefore(end));
    }

    private void runNamed(Twins twins, List<Disturbance> named) throws IOException, InterruptedException {
        for (int run = 1; run <= number("twin.times", 1); run++) {
            for (Disturbance disturbance : named) {
                results.add(twins.run(disturbance, "run " + run));
            }
        }
    }

    static long number(String name, long otherwise) {
        return property(name).map(Long::parseLong).orElse(otherwise);
    }

    static Optional<String> property(String name) {
        return Optional.ofNullable(System.getProperty(name)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
