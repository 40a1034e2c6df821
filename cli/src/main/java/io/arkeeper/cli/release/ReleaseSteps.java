package io.arkeeper.cli.release;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ClusterOptions.Connection;
import io.arkeeper.cli.command.ReleaseName;
import io.arkeeper.cli.kube.EnsembleSnapshot;
import io.arkeeper.cli.kube.HelmRelease;
import io.arkeeper.cli.kube.HelmRelease.Remedy;
import io.arkeeper.cli.kube.RenderedManifest;
import io.arkeeper.cli.kube.preflight.Check;
import io.arkeeper.cli.local.release.ChartRenderer;
import io.arkeeper.cli.local.release.ChartValues;
import io.arkeeper.cli.local.release.HelmReleases;
import io.arkeeper.cli.terminal.Stopwatch;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The steps of {@code install} and {@code upgrade} that other commands take, too. Each continues an interrupted one. */
public final class ReleaseSteps {

    private final Connection connection;
    private final ReleaseName name;
    private final CliContext cli;
    private final PrintWriter out;
    private final Stopwatch stopwatch = Stopwatch.sinceTheProcessStarted();
    private final Supplier<ChartRenderer> chart;

    public ReleaseSteps(
            Connection connection, ReleaseName name, CliContext cli, PrintWriter out, Supplier<ChartRenderer> chart) {
        this.connection = connection;
        this.name = name;
        this.cli = cli;
        this.out = out;
        this.chart = chart;
    }

    public RenderedManifest render(ChartValues values) {
        return RenderedManifest.of(chart.get().render(name.text(), connection.namespace(), values));
    }

    public List<Check> preflight(RenderedManifest manifest) {
        return PreflightCommand.check(connection, name, manifest, false).checks();
    }

    /**
     * Installs unless the release exists with these values, and does not wait for its members.
     *
     * @param takeOver whether an unfinished change by another Helm process counts as interrupted
     * @param check runs before the first change
     */
    public void install(ChartValues values, boolean takeOver, boolean createNamespace, Consumer<RenderedManifest> check)
            throws InterruptedException {
        RenderedManifest manifest = render(values);
        Optional<HelmRelease> earlier = connection.awaitOtherChanges(
                name,
                other -> say("another change of %s started at %s; waiting for it to finish"
                        .formatted(name, other.changedAt())));
        EarlierRelease found = new EarlierRelease(connection, name, cli);
        if (earlier.isPresent() && found.isInstalled(earlier.get(), manifest, takeOver)) {
            say("%s is installed in %s with these values; nothing to change".formatted(name, connection.place()));
            found.correctStatus(earlier.get(), takeOver).ifPresent(this::say);
            return;
        }
        check.accept(manifest);
        if (earlier.isPresent()) {
            found.refuseToRemove(earlier.get()); // the checks took a while, and members may have started
            say("%s (its volume claims stay)"
                    .formatted(
                            earlier.get().remedy() == Remedy.UNINSTALL
                                    ? "finishing an interrupted removal"
                                    : "cleaning up an earlier attempt"));
            uninstall();
        }
        say("installing %s in %s".formatted(name, connection.place()));
        helm().install(name.text(), connection.namespace(), values, createNamespace);
    }

    /** Gives one value of the release its default again. */
    public void unset(String key) throws InterruptedException {
        ReleaseChange change = new ReleaseChange("upgrade", connection, name, cli, out, stopwatch, chart);
        HelmRelease release = change.settled(false, false);
        Map<String, Object> values = new LinkedHashMap<>(release.values());
        if (values.remove(key) != null || !release.isDeployed()) {
            change.plan(release, new ChartValues(List.of(ReleaseChange.json(values))))
                    .carryOut();
        }
    }

    /** Until all members are ready and a write was acknowledged. */
    public int untilItServes(Duration timeout) throws InterruptedException {
        return new ClusterWatch(connection, name, cli, out, stopwatch).untilItServes(timeout);
    }

    /** Until the process of every member answers, ready or not. */
    public EnsembleSnapshot untilAllAnswer(Duration timeout) throws InterruptedException {
        return new ClusterWatch(connection, name, cli, out, stopwatch).untilAllAnswer(timeout);
    }

    public void uninstall() {
        helm().uninstall(name.text(), connection.namespace());
    }

    private HelmReleases helm() {
        return new HelmReleases(
                cli.installation().chart(),
                cli.installation().helmLibrary(),
                connection.kubeconfig().document());
    }

    private void say(String sentence) {
        out.println(sentence);
        out.flush();
    }
}
