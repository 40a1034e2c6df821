package io.arkeeper.testing;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.List;
import java.util.function.Function;

/** The rule that packages depend on each other in one direction. */
public final class PackageCycles {

    private PackageCycles() {}

    /** At each depth, a package counts together with its subpackages. At the greatest, each package stands alone. */
    public static void requireNone(JavaClasses classes) {
        requireNone(classes, JavaClass::getPackageName);
    }

    /** @param packageOf the package to which a class is counted */
    public static void requireNone(JavaClasses classes, Function<JavaClass, String> packageOf) {
        Function<JavaClass, List<String>> names = packageOf.andThen(name -> List.of(name.split("[.]")));
        int greatest = classes.stream().map(names).mapToInt(List::size).max().orElseThrow();
        for (int depth = 1; depth <= greatest; depth++) {
            SlicesRuleDefinition.slices()
                    .assignedFrom(new AtDepth(names, depth))
                    .should()
                    .beFreeOfCycles()
                    .check(classes);
        }
    }

    private record AtDepth(Function<JavaClass, List<String>> names, int depth) implements SliceAssignment {

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return SliceIdentifier.of(
                    String.join(".", names.apply(type).stream().limit(depth).toList()));
        }

        @Override
        public String getDescription() {
            return "packages at depth " + depth;
        }
    }
}
