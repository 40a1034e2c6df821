package io.arkeeper.cli.up;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.CommandFailure;
import io.arkeeper.cli.command.DnsLabel;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.command.Installation;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.ValuesOptions;
import io.arkeeper.cli.local.AtomicFile;
import io.arkeeper.cli.local.ClientCredentials;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.Subnet;
import io.arkeeper.cli.local.release.ChartValues;
import io.arkeeper.cli.local.release.ExtraCertificateNames;
import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.cli.local.release.RenderedRelease;
import io.arkeeper.cli.terminal.Stopwatch;
import io.arkeeper.cli.up.Supervisor.Order;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "up",
        description = {
            "Run an ensemble on this machine, with the same chart and the same member program as in a cluster.",
            "",
            "Each pod becomes a process with its own loopback address and its pod's DNS name. The probes in the"
                    + " manifest decide which member is ready, and members that exit are restarted as in Kubernetes.",
            "",
            "So that three members fit on a laptop, the heap is " + UpCommand.LAPTOP_HEAP
                    + " unless you set it; requested memory, CPU and storage are not reserved.",
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the ensemble serves (with --detach), or was stopped by `down`",
            "1:a bug of Arkeeper's",
            "2:values, a name or options that cannot be used",
            "6:it is already running",
            "7:a port, the state directory or this operating system cannot be used",
            "8:a member ended with a failure that a restart will not fix",
            "10:not all members were ready in time (with --detach)",
            "130:stopped by Ctrl-C",
            "143:stopped by SIGTERM"
        })
public final class UpCommand extends ReleaseCommand {

    static final String LAPTOP_HEAP = "512M";
    private static final String LAPTOP_VALUES = "heap: " + LAPTOP_HEAP + "\n";
    private static final int LONGEST_NAMESPACE = 63;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            defaultValue = "default",
            description = "Namespace in the members' DNS names (default: ${DEFAULT-VALUE}).")
    String namespace;

    @Mixin
    ValuesOptions given = new ValuesOptions();

    @Mixin
    UsersOption users = new UsersOption();

    @Mixin
    BackupOptions backup = new BackupOptions();

    @Option(
            names = {"-d", "--detach"},
            description = "Return when the ensemble serves, and leave it running.")
    boolean detach;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "How long --detach waits until all members are ready (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds;

    public UpCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Stopwatch stopwatch = Stopwatch.sinceTheProcessStarted();
        DnsLabel.require("the namespace", namespace, LONGEST_NAMESPACE, "default");
        refuseOtherSystems(System.getProperty("os.name"));
        refuseIfRunning();
        refuseWithoutMemberProgram();
        ChartValues values = backup.in(users.in(given.read(LAPTOP_VALUES)));
        String secret = users.manifest() + backup.manifest();
        InstanceDirectory directory = cli.state().of(name.text());
        boolean isNew = !Files.exists(directory.root());
        SupervisorProcess supervisor = SupervisorProcess.start(directory, cli.installation());
        boolean started = false;
        try {
            supervisor.begin(prepare(directory, values, secret));
            started = true;
        } finally {
            if (!started) {
                supervisor.discard();
                if (isNew) {
                    directory.delete(); // a refused `up` leaves nothing behind
                }
            }
        }
        UpWatch watch = new UpWatch(name, cli, supervisor, spec.commandLine().getOut(), stopwatch);
        return detach ? watch.untilItServes(Duration.ofSeconds(timeoutSeconds)) : watch.untilItEnds();
    }

    /**
     * Renders the chart, finds addresses for its pods, and leaves the manifest for the supervisor.
     *
     * @param secret another document for the manifest, or an empty string
     */
    private Order prepare(InstanceDirectory directory, ChartValues values, String secret) throws IOException {
        String manifest = render(values) + secret;
        RenderedRelease release = read(manifest);
        Subnet subnet = cli.state().subnetFor(release);
        if (ClientCredentials.includeCertificate(release)) {
            // Clients connect to the addresses, so the certificates need them. Only now are they known.
            List<String> addresses = release.pods().stream()
                    .map(pod -> subnet.address(release.id(pod)))
                    .toList();
            manifest = render(ExtraCertificateNames.add(addresses, values)) + secret;
        }
        AtomicFile.write(directory.manifest(), manifest); // readable by its owner only: it has keys and passwords
        directory.client().write(read(manifest));
        return new Order(name.text(), namespace, subnet, !detach);
    }

    private String render(ChartValues values) {
        return cli.installation().chartRenderer().render(name.text(), namespace, values);
    }

    private RenderedRelease read(String manifest) {
        return ReleaseReader.read(name.text(), namespace, manifest);
    }

    public static void refuseOtherSystems(String system) {
        if (!system.equals("Linux")) {
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE,
                    ("a local ensemble needs Linux, this is %s: only there every address of 127.0.0.0/8 is the"
                                    + " machine's own, and each member needs one; use a virtual machine or a container")
                            .formatted(system));
        }
    }

    private void refuseIfRunning() {
        Optional<Instance> running = cli.state().instance(name.text());
        Installation installation = cli.installation();
        if (running.filter(Instance::isSupervised).isPresent()) {
            throw new CommandFailure(
                    ExitCode.ALREADY_RUNNING,
                    "%s is already running at %s; see its state with '%s', or stop it first with '%s'"
                            .formatted(
                                    name,
                                    running.get().connectString(),
                                    installation.line("status " + name),
                                    installation.line("down " + name)));
        }
        if (running.filter(instance -> !instance.alive().isEmpty()).isPresent()) {
            throw new CommandFailure(
                    ExitCode.ALREADY_RUNNING,
                    "members of %s still run, but their supervisor process has exited; stop them with '%s'"
                            .formatted(name, installation.line("down " + name)));
        }
    }

    private void refuseWithoutMemberProgram() {
        Installation installation = cli.installation();
        if (installation.fromBundle()) {
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE,
                    "this command is from a bundle, which has the member program only in its image, so no member can"
                            + " run here; use ./arkeeper of a checkout, or '%s' on a cluster"
                                    .formatted(installation.line("install " + name)));
        }
        if (!installation.member().isBuilt()) {
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE,
                    "the member is not in %s; build it with 'make build', or start this program with ./arkeeper"
                            .formatted(installation.member().home()));
        }
    }
}
