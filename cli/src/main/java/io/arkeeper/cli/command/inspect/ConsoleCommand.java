package io.arkeeper.cli.command.inspect;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.StopSignal;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.console.ConsoleServer;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import java.io.IOException;
import java.net.BindException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "console",
        description = {
            "Show an ensemble in the browser: its state, its znodes with their history, its clients and its backup.",
            "",
            "Serves on this machine's loopback until Ctrl-C, and prints an address with a token. It reaches the members with your permissions, as the other commands do, and reads znodes whatever their ACLs say.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:stopped",
            "2:a name, options or a kubeconfig that cannot be used",
            "5:not running, or not installed",
            "7:the port is in use"
        })
public final class ConsoleCommand extends ReleaseCommand {
    private static final int USUAL_PORT = 8480;
    private static final int LAST_PORT = 65_535;

    @Option(
            names = "--write",
            description = "Allow to create, edit and delete znodes. The member logs each change with your name.")
    boolean write;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port on 127.0.0.1 (default: " + USUAL_PORT + ", or a free one if that is in use).")
    Optional<Integer> port = Optional.empty();

    @Mixin
    TargetOptions where = new TargetOptions();

    public ConsoleCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws IOException {
        if (port.filter(number -> number < 0 || number > LAST_PORT).isPresent()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT, "--port is %d, expected 0 to %d".formatted(port.get(), LAST_PORT));
        }
        Ensemble ensemble = where.find(name, cli);
        StatusReport status = ensemble.status();
        if (status.quorum().isEmpty()) {
            ensemble.close();
            throw new CommandFailure(ExitCode.NOT_RUNNING, status.sentence());
        }
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        try (StopSignal signal = StopSignal.calls(() -> stopped.complete(true), Duration.ofSeconds(5));
                ConsoleServer server = serve(ensemble)) {
            out().printf(
                            "The console of %s%s is %s. Open this address; Ctrl-C ends it.%n%n  %s%n%n",
                            name,
                            ensemble.place().map(place -> " in " + place).orElse(""),
                            write ? "allowed to change znodes" : "read-only",
                            server.address());
            out().flush();
            stopped.get();
        } catch (InterruptedException | ExecutionException e) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.OK;
    }

    private ConsoleServer serve(Ensemble ensemble) throws IOException {
        try {
            return serve(ensemble, port.orElse(USUAL_PORT));
        } catch (BindException e) {
            if (port.isEmpty()) {
                return serve(ensemble, 0);
            }
            ensemble.close();
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE,
                    "cannot listen on 127.0.0.1:%d (%s); give another --port, or none"
                            .formatted(port.get(), e.getMessage()));
        }
    }

    private ConsoleServer serve(Ensemble ensemble, int number) throws IOException {
        return new ConsoleServer(
                new ConsoleServer.Settings(number, write, cli.installation().command()),
                ensemble,
                () -> where.find(name, cli),
                listener(false));
    }
}
