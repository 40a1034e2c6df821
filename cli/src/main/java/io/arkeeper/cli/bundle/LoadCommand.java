package io.arkeeper.cli.bundle;

import io.arkeeper.bundle.archive.BundleWriter;
import io.arkeeper.bundle.load.LoadTarget;
import io.arkeeper.bundle.load.Loaded;
import io.arkeeper.bundle.load.Loader;
import io.arkeeper.bundle.load.LocalMachine;
import io.arkeeper.bundle.oci.Platform;
import io.arkeeper.bundle.relocation.PushableFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "load",
        description = {
            "Load the image into the container runtime of this node, under the name that the chart uses by default.",
            "Run it on every node that may run a member."
        },
        exitCodeList = {
            "0:loaded",
            "2:an option or the file cannot be used, or there are several runtimes",
            "7:this node has no runtime, the runtime failed, or a file cannot be written",
            "11:a checksum or a signature does not match"
        })
final class LoadCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "The bundle, or a tar of 'arkeeper image build'.")
    Path file;

    @Option(
            names = "--into",
            paramLabel = "RUNTIME",
            converter = TargetName.class,
            completionCandidates = TargetNames.class,
            description = "${COMPLETION-CANDIDATES} (default: the one found on this node).")
    Optional<LoadTarget> into;

    @Option(
            names = "--address",
            paramLabel = "SOCKET",
            description = "containerd's socket, for example /run/k3s/containerd/containerd.sock.")
    Optional<Path> address;

    @Option(
            names = "--images-dir",
            paramLabel = "DIR",
            description =
                    "The directory k3s or RKE2 imports images from (default: agent/images in its data directory).")
    Optional<Path> folder;

    @Option(names = "--verify-key", paramLabel = "FILE", description = "Require a signature by this public key.")
    Optional<Path> verifyKey;

    @Spec
    CommandSpec spec;

    private final BundleContext cli;

    LoadCommand(BundleContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (PushableFile bundle = PushableFile.open(file)) {
            bundle.verify(KeyFiles.verifier(verifyKey));
            Loaded loaded = new Loader(
                            new LocalMachine(cli.environment()),
                            Platform.ofThisMachine(),
                            BundleWriter.Space.OF_THE_FILE_SYSTEM)
                    .load(bundle, new Loader.LoadOptions(into, address, folder));
            PrintWriter out = spec.commandLine().getOut();
            loaded.did().forEach(out::println);
            out.printf("%s is in %s; %s%n", bundle.content().name().familiar(), loaded.target(), loaded.note());
            out.flush();
            return 0;
        }
    }

    /** Parses a runtime, and lists them in lower case. */
    static final class TargetName implements ITypeConverter<LoadTarget> {
        @Override
        public LoadTarget convert(String value) {
            return Arrays.stream(LoadTarget.values())
                    .filter(target -> target.toString().equalsIgnoreCase(value))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("expected one of %s but was '%s'"
                            .formatted(
                                    String.join(
                                            ", ",
                                            Arrays.stream(LoadTarget.values())
                                                    .map(LoadTarget::toString)
                                                    .toList()),
                                    value)));
        }
    }

    /** The runtimes in lower case, for help and completion. */
    static final class TargetNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(LoadTarget.values()).map(LoadTarget::toString).iterator();
        }
    }
}
