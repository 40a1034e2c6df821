package io.arkeeper.cli.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.report.ApplicationsReport.Refusal;
import io.arkeeper.testing.OtherPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each recipe of docs/recipes.md with its real program, all on one ensemble. {@code scripts/peers recipes} fetches the
 * programs, and prints their folder for {@code ARKEEPER_TOOLS}. Their logs stay in {@code target/recipes}.
 */
@Tag("long")
final class RecipesPageIT {

    private static final String OTHER = "other";
    private static final Recipe FLINK = Recipe.of("Flink", "Flink.java", "yaml");
    private static final Recipe FLINK_AT_A_CHROOT =
            FLINK.named("tidy").with("paths: [/flink]", "path: /flink").with("/flink", "/tidy");
    private static final Recipe HELIX = Recipe.of("Pinot and Helix", "Helix.java", "properties");
    private static final Recipe HELIX_WITHOUT_CHROOT =
            HELIX.named("helix").with("path: /pinot", "paths: [/PinotCluster]");

    @TempDir
    private static Path directory;

    private static SharedEnsemble ensemble;

    static List<Recipe> recipes() {
        Recipe hadoop = Recipe.of("Hadoop", "Hadoop.java", "xml");
        return List.of(
                Recipe.of("Curator", "Curator.java", "text"),
                Recipe.of("Kafka", "Kafka.java", "properties"),
                Recipe.of("Solr", "Solr.java", "conf"),
                Recipe.of("ClickHouse", "ClickHouse.cjs", "xml"),
                Recipe.of("Dubbo", "Dubbo.java", "properties"),
                FLINK,
                FLINK.named("nested-flink").with("/flink", "/streams/flink"),
                HELIX,
                Recipe.of("BookKeeper", "BookKeeper.java", "properties"),
                hadoop,
                hadoop.named("nested-hadoop").with("/hadoop-ha", "/team/hadoop-ha"));
    }

    @BeforeAll
    static void start() throws IOException {
        ensemble = new SharedEnsemble(directory);
        Map<String, String> values = new HashMap<>(Map.of(OTHER, "applications: {other: {path: /other}}"));
        values.put(FLINK_AT_A_CHROOT.name(), FLINK_AT_A_CHROOT.values());
        values.put(HELIX_WITHOUT_CHROOT.name(), HELIX_WITHOUT_CHROOT.values());
        for (Recipe recipe : recipes()) {
            OtherPrograms.require(recipe.tool());
            values.put(recipe.name(), recipe.values());
        }
        ensemble.start(values);
    }

    @AfterAll
    static void stop() {
        ensemble.stop();
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void itDoesItsJobWithoutARefusal_alsoAfterTheLeaderIsLost(Recipe recipe) throws IOException {
        try (Driver program = Driver.start(recipe, recipe.name(), ensemble, directory.resolve(recipe.name()))) {
            program.complete(1);
            assertThat(ensemble.refusalsOf(recipe.name())).isEmpty();

            ensemble.killLeader();

            program.complete(2);
            program.stop();
            assertThat(ensemble.refusalsOf(recipe.name())).isEmpty();
            assertThat(program.output().contains("File name too long"))
                    .as("it names a file after the connect string")
                    .isFalse();
        }
    }

    @Test
    void aChrootThatFlinkDeletesAtItsEnd_comesBack() throws IOException {
        try (Driver program = Driver.start(FLINK_AT_A_CHROOT, "tidy", ensemble, directory.resolve("tidy"))) {
            program.complete(1);
            program.stop();
        }

        // The command waits until all members have the path.
        assertThat(ensemble.secret("tidy")).containsEntry("path", "/tidy");
    }

    @Test
    void withoutAChroot_helixCreatesItsRoot_andIsRefusedOnlyWhereItLooksForOtherClusters() throws IOException {
        try (Driver program = Driver.start(HELIX_WITHOUT_CHROOT, "helix", ensemble, directory.resolve("helix"))) {
            program.complete(1);

            assertThat(ensemble.refusalsOf("helix")).isNotEmpty().allSatisfy(refusal -> {
                assertThat(refusal.reason()).isEqualTo(Refusal.READ);
                assertThat(refusal.path()).doesNotStartWith("/PinotCluster");
            });
        }
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void asAnotherApplication_itIsRefusedAtThatPath(Recipe recipe) throws IOException {
        try (Driver program = Driver.start(recipe, OTHER, ensemble, directory.resolve(OTHER + "-" + recipe))) {
            program.begin(1);

            program.awaitThat(
                    "members refuse it",
                    () -> ensemble.refusalsOf(OTHER).stream()
                            .anyMatch(refusal -> refusal.enforced() && isAtThePathOf(recipe, refusal)));
            program.awaitThat(
                    "it reports that", () -> program.output().matches("(?s).*(NoAuth|NOAUTH|Not authenticated).*"));
            assertThat(program.hasDone(1)).isFalse();
        }
    }

    /** A program that creates its path from the top is refused at a parent already. */
    private static boolean isAtThePathOf(Recipe recipe, Refusal refusal) {
        return refusal.application().equals(recipe.name()) || recipe.values().contains("[" + refusal.path() + "/");
    }
}
