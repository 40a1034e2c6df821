package io.arkeeper.cli.local;

import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The built member program: its jars, and {@code member.args} with the JVM's flags and class path, which the image's
 * entry point also uses.
 */
public record MemberDistribution(Path home) {

    private static final String HOME = "@HOME@";

    /**
     * The command that starts a program of the distribution, without its own arguments: the JVM this program runs on,
     * the distribution's flags, then {@code flags}.
     */
    public List<String> java(List<String> flags) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        if (hasAotCache()) {
            // A JVM whose flags do not fit ignores the cache. It would say so in the output that callers read.
            command.addAll(List.of("-XX:AOTCache=" + aotCache(), "-Xlog:aot*=off"));
        }
        for (String argument : ArgumentFile.read(Files.readString(arguments()))) {
            command.add(argument.replace(HOME, home.toString()));
        }
        command.addAll(flags);
        return command;
    }

    /** Where the AOT cache for this program's JVM belongs. */
    public Path aotCache() {
        return home.resolve("member-%s.aot".formatted(Runtime.version()));
    }

    /** Whether the AOT cache is newer than the flags and all jars. An older one holds the classes of another build. */
    public boolean hasAotCache() throws IOException {
        if (!Files.isReadable(aotCache())) {
            return false;
        }
        long trained = aotCache().toFile().lastModified();
        return Stream.concat(Directories.list(home.resolve("lib")).stream(), Stream.of(arguments()))
                .allMatch(file -> file.toFile().lastModified() < trained);
    }

    public boolean isBuilt() {
        return Files.isReadable(arguments());
    }

    private Path arguments() {
        return home.resolve("member.args");
    }
}
