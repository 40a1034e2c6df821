package io.arkeeper.cli.operation.up;

import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.local.ClientCredentials;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.StateHome;
import io.arkeeper.cli.local.Subnet;
import io.arkeeper.cli.local.release.ExtraCertificateNames;
import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.cli.local.release.RenderedRelease;
import io.arkeeper.cli.operation.Installation;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.up.Supervisor.Order;
import io.arkeeper.core.io.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Starts the supervisor of a local ensemble. */
public record LocalStart(Installation installation, StateHome state, ReleaseName name, String namespace) {

    public static final String LAPTOP_HEAP = "512M";
    private static final String LAPTOP_VALUES = "heap: " + LAPTOP_HEAP + "\n";
    private static final Wait WAIT = Wait.endless(Duration.ofMillis(20));

    /** @throws CommandFailure if it runs already, or no member can run here */
    private void requirePossible() {
        refuseOtherSystems(System.getProperty("os.name"));
        refuseIfRunning();
        refuseWithoutMemberProgram();
    }

    /**
     * Returns at once.
     *
     * @param attached whether the ensemble stops when this process exits
     */
    public UpWatch watched(ChartValues values, List<LocalSecret> secrets, boolean attached, Listener listener)
            throws IOException {
        return new UpWatch(this, begin(values, secrets, attached), listener);
    }

    /** Returns once other commands find the ensemble. Its members may not run yet. */
    public void inBackground(ChartValues values, List<LocalSecret> secrets) throws IOException, InterruptedException {
        awaitInstance(begin(values, secrets, false));
    }

    /** The same with the manifest of its last start. */
    public void again(Subnet subnet) throws IOException, InterruptedException {
        requirePossible();
        SupervisorProcess supervisor = SupervisorProcess.start(state.of(name.text()), installation);
        supervisor.begin(new Order(name.text(), namespace, subnet, false));
        awaitInstance(supervisor);
    }

    private void awaitInstance(SupervisorProcess supervisor) throws InterruptedException {
        WAIT.until(() -> isSupervised() || !supervisor.isAlive());
        if (!isSupervised()) {
            throw new CommandFailure(
                    ExitCode.UNEXPECTED,
                    "the supervisor process of the members did not start",
                    supervisor.exitDetails());
        }
    }

    private boolean isSupervised() {
        return state.instance(name.text()).filter(Instance::isSupervised).isPresent();
    }

    public InstanceDirectory directory() {
        return state.of(name.text());
    }

    private SupervisorProcess begin(ChartValues given, List<LocalSecret> secrets, boolean attached) throws IOException {
        requirePossible();
        ChartValues values = completed(given, secrets);
        String secret = secrets.stream().map(LocalSecret::manifest).collect(Collectors.joining());
        InstanceDirectory directory = directory();
        boolean isNew = !Files.exists(directory.root());
        SupervisorProcess supervisor = SupervisorProcess.start(directory, installation);
        boolean started = false;
        try {
            supervisor.begin(new Order(name.text(), namespace, prepare(directory, values, secret), attached));
            started = true;
            return supervisor;
        } finally {
            if (!started) {
                supervisor.discard();
                if (isNew) {
                    directory.delete(); // a refused start leaves nothing behind
                }
            }
        }
    }

    /** With the local defaults, the names of the Secrets, and a claim, which the chart requires for a backup folder. */
    private ChartValues completed(ChartValues given, List<LocalSecret> secrets) throws IOException {
        List<String> documents = new ArrayList<>(
                given.over(LAPTOP_VALUES, directory().adopted().values()).documents());
        if (documents.stream().anyMatch(document -> document.contains("backup"))) {
            documents.add("backup: {existingClaim: %s}\n".formatted(ReleaseReader.THIS_MACHINE));
        }
        secrets.forEach(secret -> documents.add(secret.values()));
        return new ChartValues(documents);
    }

    /**
     * Renders the chart, finds addresses for its pods, and leaves the manifest for the supervisor.
     *
     * @param secret another document for the manifest, or an empty string
     */
    private Subnet prepare(InstanceDirectory directory, ChartValues values, String secret) throws IOException {
        String manifest = render(values) + secret;
        RenderedRelease release = read(manifest);
        Subnet subnet = state.subnetFor(release);
        if (ClientCredentials.includeCertificate(release)) {
            // Clients connect to the addresses, so the certificates need them. Only now are they known.
            List<String> addresses = release.pods().stream()
                    .map(pod -> subnet.address(release.id(pod)))
                    .toList();
            manifest = render(ExtraCertificateNames.add(addresses, values)) + secret;
        }
        AtomicFile.writePrivate(
                directory.manifest(), manifest); // readable by its owner only: it has keys and passwords
        AtomicFile.writePrivate(directory.values(), values.json());
        directory.client().write(read(manifest));
        return subnet;
    }

    private String render(ChartValues values) {
        return installation.chartRenderer().render(name.text(), namespace, values);
    }

    private RenderedRelease read(String manifest) {
        return ReleaseReader.read(name.text(), namespace, manifest);
    }

    public static void refuseOtherSystems(String system) {
        if (!system.equals("Linux")) {
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE,
                    "a local ensemble needs Linux, this is %s: only there every address of 127.0.0.0/8 is the machine's own, and each member needs one; use a virtual machine or a container"
                            .formatted(system));
        }
    }

    private void refuseIfRunning() {
        Optional<Instance> running = state.instance(name.text());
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
        if (installation.fromBundle()) {
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE,
                    "this command is from a bundle, which has the member program only in its image, so no member can run here; use ./arkeeper of a checkout, or '%s' on a cluster"
                            .formatted(installation.line("install " + name)));
        }
        if (!new MemberDistribution(installation.member()).isBuilt()) {
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE,
                    "the member is not in %s; build it with 'make build', or start this program with ./arkeeper"
                            .formatted(installation.member()));
        }
    }
}
