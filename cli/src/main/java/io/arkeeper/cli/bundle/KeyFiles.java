package io.arkeeper.cli.bundle;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.TextFile;
import io.arkeeper.bundle.trust.PrivateKeyFile;
import io.arkeeper.bundle.trust.Signer;
import io.arkeeper.bundle.trust.Verifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the key files that options name. */
final class KeyFiles {

    private static final long LARGEST = 64 << 10;

    private KeyFiles() {}

    static Signer signer(Path file, KeyPassword passwords) throws IOException {
        return new Signer(PrivateKeyFile.read(file.toString(), text(file), () -> passwords.existing(file.toString())));
    }

    static Verifier verifier(Path file) throws IOException {
        return Verifier.read(file.toString(), text(file));
    }

    /** The verifier of an optional option. */
    static Optional<Verifier> verifier(Optional<Path> file) throws IOException {
        return file.isPresent() ? Optional.of(verifier(file.get())) : Optional.empty();
    }

    private static String text(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > LARGEST) {
            throw BundleFailure.badInput("%s is not a key file; give one made by 'bundle keygen'".formatted(file));
        }
        try {
            return TextFile.read(file);
        } catch (BundleFailure e) {
            throw BundleFailure.badInput(e.getMessage() + ", or give a key file made by 'bundle keygen'", e);
        }
    }
}
