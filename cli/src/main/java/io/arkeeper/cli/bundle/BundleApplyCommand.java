package io.arkeeper.cli.bundle;

import io.arkeeper.bundle.archive.BundleFile;
import io.arkeeper.bundle.archive.BundleWriter;
import io.arkeeper.bundle.trust.Verifier;
import io.arkeeper.core.DataSize;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "apply",
        description = {
            "Combine a differential with the bundle it was made from.",
            "The result is byte for byte the new bundle. It is verified before it is written."
        },
        exitCodeList = {
            "0:made",
            "2:the file is not a differential, or the base is the wrong bundle",
            "7:the file cannot be written",
            "11:a checksum or a signature does not match"
        })
final class BundleApplyCommand implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "BASE", description = "The bundle that the differential was made from.")
    Path base;

    @Parameters(index = "1", paramLabel = "DIFFERENTIAL", description = "The differential.")
    Path differential;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            required = true,
            description = "The file to write.")
    Path output;

    @Option(names = "--key", paramLabel = "FILE", description = "Require a signature by this public key.")
    Optional<Path> key;

    @Spec
    CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Optional<Verifier> verifier = KeyFiles.verifier(key);
        try (BundleFile old = BundleFile.open(base);
                BundleFile change = BundleFile.open(differential)) {
            new BundleWriter(BundleWriter.Space.OF_THE_FILE_SYSTEM).apply(old, change, verifier, output);
            out.printf(
                    "%s, %s, Arkeeper %s; %s%n",
                    output,
                    DataSize.mebibytes(Files.size(output)),
                    change.version(),
                    verifier.map(known -> "signed with the key in " + known)
                            .orElse("no signature was checked, give --key"));
            out.flush();
        }
        return 0;
    }
}
