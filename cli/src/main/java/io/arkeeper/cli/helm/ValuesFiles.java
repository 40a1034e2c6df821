package io.arkeeper.cli.helm;

import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Values as temporary files, because Helm accepts only files. Closing deletes them. */
final class ValuesFiles implements AutoCloseable {

    private final Path directory;
    private final List<Path> files = new ArrayList<>();

    ValuesFiles(ChartValues values) throws IOException {
        directory = Files.createTempDirectory("arkeeper-values");
        for (String document : values.documents()) {
            files.add(Files.writeString(Files.createTempFile(directory, "values", ".yaml"), document));
        }
    }

    List<Path> files() {
        return files;
    }

    @Override
    public void close() {
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
