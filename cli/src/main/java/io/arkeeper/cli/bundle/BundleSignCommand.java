package io.arkeeper.cli.bundle;

import io.arkeeper.bundle.archive.BundleFile;
import io.arkeeper.bundle.archive.BundleWriter;
import io.arkeeper.bundle.trust.Signer;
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
        name = "sign",
        description = {
            "Sign a bundle: its lock, which covers every byte, and its image and chart in cosign's format.",
            "Signatures of other keys are replaced."
        },
        exitCodeList = {
            "0:signed",
            "2:the file is not a bundle, the key is not a private key, or its password is wrong",
            "7:the file cannot be written",
            "11:the bundle is damaged"
        })
final class BundleSignCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "The bundle.")
    Path file;

    @Option(names = "--key", paramLabel = "FILE", required = true, description = "The private key.")
    Path key;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "The file to write (default: the bundle itself, replaced when the new one is complete).")
    Optional<Path> output;

    @Spec
    CommandSpec spec;

    private final KeyPassword passwords;

    BundleSignCommand(KeyPassword passwords) {
        this.passwords = passwords;
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        try (BundleFile bundle = BundleFile.open(file)) {
            Signer signer = KeyFiles.signer(key, passwords);
            new BundleWriter(BundleWriter.Space.OF_THE_FILE_SYSTEM).sign(bundle, signer, output.orElse(file));
        }
        out.printf("%s is signed%n", output.orElse(file));
        out.flush();
        return 0;
    }
}
