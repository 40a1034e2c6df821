package io.arkeeper.testing.outcomes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Test classes that a real JUnit runs into a record. Maven leaves them out, because they are nested and static. */
final class Samples {

    enum World {
        SOUND,
        BROKEN,
        WITHOUT_TOOLS,
        KILLED
    }

    private static final List<String> RAN = new ArrayList<>();
    private static World world = World.SOUND;

    private Samples() {}

    /** Returns the methods that ran. */
    static List<String> run(CurrentStep step, World now, String tags, Class<?>... classes) throws IOException {
        Files.createDirectories(step.folder());
        RAN.clear();
        world = now;
        OutcomeLog log = new OutcomeLog(Optional.of(step));
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .addPostDiscoveryFilters(new PassedBefore(Optional.of(step)))
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClasses(classes))
                                .filters(TagFilter.includeTags(tags))
                                .build(),
                        now == World.KILLED ? new UntilTheKill(log) : log);
        return List.copyOf(RAN);
    }

    static List<String> run(Path step, World now, Class<?>... classes) throws IOException {
        return run(new CurrentStep(step, ""), now, "any() | none()", classes);
    }

    /** A JVM that is killed reports only beginnings. */
    private record UntilTheKill(OutcomeLog log) implements TestExecutionListener {

        @Override
        public void testPlanExecutionStarted(TestPlan plan) {
            log.testPlanExecutionStarted(plan);
        }

        @Override
        public void executionStarted(TestIdentifier test) {
            log.executionStarted(test);
        }
    }

    static final class Steady {

        @Test
        void quick() {
            RAN.add("quick");
        }

        @Nested
        @Tag("slow")
        final class Inner {

            @Test
            void slow() {
                RAN.add("slow");
            }
        }
    }

    static final class Shaky {

        @Test
        void neighbour() {
            RAN.add("neighbour");
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void rows(int row) {
            assumeTrue(world != World.WITHOUT_TOOLS, "no\ttool\nhere");
            RAN.add("row " + row);
            assertThat(world == World.BROKEN && row == 2).isFalse();
        }
    }

    static final class Prepared {

        @BeforeAll
        static void prepare() {
            assumeTrue(world != World.WITHOUT_TOOLS, "no cluster");
            assertThat(world).isNotEqualTo(World.BROKEN);
        }

        @Test
        void prepared() {
            RAN.add("prepared");
        }
    }

    @Disabled("too rare")
    static final class Rare {

        @Test
        void rare() {
            RAN.add("rare");
        }
    }
}
