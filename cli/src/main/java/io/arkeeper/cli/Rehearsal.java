package io.arkeeper.cli;

import io.arkeeper.cli.bundle.DiscardingRegistry;
import io.arkeeper.cli.bundle.TinyBundle;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.kube.client.Fabric8Cluster;
import io.arkeeper.cli.kube.client.KubeconfigFiles;
import io.arkeeper.cli.local.StateHome;
import io.arkeeper.cli.operation.Installation;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/**
 * Runs the commands that users wait for once during the build, so that the JVM can write AOT caches.
 *
 * <p>It uses only a folder and loopback; the cluster is a port on which no program listens. There are three caches,
 * because a JVM reads a whole cache before it starts: {@code cluster.aot}, {@code bundle.aot} for commands that use
 * registries, and {@code help.aot} for help texts.
 */
public final class Rehearsal {

    private static final String CLUSTER = "cluster";
    private static final String BUNDLE = "bundle";
    private static final String HELP = "help";
    private static final int MINUTES = 10; // only against a hang: a part has taken more than two on a busy machine

    private final Path folder;
    private final Installation installation;

    Rehearsal(Path folder, Installation installation) {
        this.folder = folder;
        this.installation = installation;
    }

    /** @param arguments an empty folder, in which the caches are written */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Rehearsal rehearsal = new Rehearsal(Path.of(arguments[0]), Installation.of(System.getProperties()));
        switch (arguments.length == 1 ? "" : arguments[1]) {
            case "" -> rehearsal.writeCaches();
            case CLUSTER -> rehearsal.clusters();
            case BUNDLE -> rehearsal.push(arguments[2]);
            case HELP -> rehearsal.help();
            default -> throw new IllegalArgumentException(arguments[1]);
        }
        System.exit(0); // also if a command has left threads running
    }

    private void writeCaches() throws IOException, InterruptedException {
        writeCache(CLUSTER);
        writeCache(HELP);
        try (DiscardingRegistry registry = new DiscardingRegistry()) {
            writeCache(BUNDLE, registry.host());
        }
    }

    /** Runs a part in a JVM like this one that writes an AOT cache. */
    private void writeCache(String part, String... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.add("-XX:AOTCacheOutput=" + folder.resolve(part + ".aot"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Rehearsal.class.getName(), folder.toString(), part));
        command.addAll(List.of(more));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(part + ".log").toFile())
                .start();
        if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            System.err.printf("%s.aot was not written within %d minutes; commands start without it%n", part, MINUTES);
        }
    }

    /** A push of a bundle that has a blob too large for one request. */
    int push(String registry) throws IOException {
        Path bundle = TinyBundle.large(folder, "rehearsal.ark");
        Path values = folder.resolve("values.yaml");
        return run("bundle", "push", bundle.toString(), registry, "--values-out", values.toString());
    }

    /** Shows the list of commands. Returns the exit code. */
    int help() {
        return run("--help");
    }

    /** Runs commands for ensembles. Returns their exit codes. */
    Map<String, Integer> clusters() throws IOException {
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                clusters: [{name: none, cluster: {server: "https://127.0.0.1:9"}}]
                contexts: [{name: none, context: {cluster: none}}]
                current-context: none
                """);
        Map<String, Integer> exitCodes = new LinkedHashMap<>();
        exitCodes.put("help", run("--help"));
        exitCodes.put("status", run("status"));
        exitCodes.put("template", run("template"));
        exitCodes.put("preflight", run("preflight", "--kubeconfig", kubeconfig.toString()));
        return exitCodes;
    }

    private int run(String... arguments) {
        CliContext cli = new CliContext(
                installation,
                new StateHome(folder.resolve("state")),
                InputStream.nullInputStream(),
                false,
                new KubeconfigFiles(Map.of(), folder),
                Fabric8Cluster::new);
        CommandLine command = Main.commandLine(cli, arguments);
        PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        return command.setOut(discarded).setErr(discarded).execute(arguments);
    }
}
