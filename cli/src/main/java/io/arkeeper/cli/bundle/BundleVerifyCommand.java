package io.arkeeper.cli.bundle;

import io.arkeeper.bundle.archive.BundleFile;
import io.arkeeper.bundle.archive.BundleVerifier;
import io.arkeeper.bundle.trust.Verifier;
import io.arkeeper.core.DataSize;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "verify",
        description = {
            "Check every byte of a bundle against its lock, and the lock against a signature.",
            "It needs no network."
        },
        exitCodeList = {
            "0:every checksum matches, and the signature if a key was given",
            "2:the file is not a bundle or has a newer format, or the key or base cannot be used",
            "11:a checksum or a signature does not match"
        })
final class BundleVerifyCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "The bundle.")
    Path file;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Require a signature by this public key. Without it no signature is checked.")
    Optional<Path> key;

    @Option(names = "--base", paramLabel = "OLD", description = "The bundle that the differential was made from.")
    Optional<Path> base;

    @Spec
    CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Optional<Verifier> verifier = KeyFiles.verifier(key);
        try (BundleFile bundle = BundleFile.open(file)) {
            BundleVerifier.Report report = verify(bundle, verifier);
            out.printf(
                    "%s: Arkeeper %s, %d blobs, %s: all match the lock%n",
                    file, bundle.version(), report.blobs(), DataSize.mebibytes(report.bytes()));
            if (verifier.isPresent()) {
                out.printf("signed with the key in %s: %s%n", verifier.get(), String.join(", ", report.signed()));
            } else {
                out.println(
                        "no signature was checked: an attacker who changes the file can change its lock too; give --key");
            }
            out.flush();
        }
        return 0;
    }

    private BundleVerifier.Report verify(BundleFile bundle, Optional<Verifier> verifier) throws IOException {
        if (base.isEmpty()) {
            return new BundleVerifier(bundle, Optional.empty(), verifier).verify();
        }
        try (BundleFile old = BundleFile.open(base.get())) {
            return new BundleVerifier(bundle, Optional.of(old), verifier).verify();
        }
    }
}
