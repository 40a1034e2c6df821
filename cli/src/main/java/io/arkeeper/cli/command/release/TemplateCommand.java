package io.arkeeper.cli.command.release;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.ValuesOptions;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.operation.release.Template;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "template",
        description = {
            "Print the objects that `install` would create, for GitOps and for review.",
            "",
            "Contacts no cluster. The same values give the same output, unless the chart creates certificates: then"
                    + " each run creates new ones, and a warning says so."
        },
        exitCodeList = {"0:printed", "2:values, a name or options that cannot be used"})
public final class TemplateCommand extends ReleaseCommand {

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            defaultValue = "default",
            description = "Namespace of the objects (default: ${DEFAULT-VALUE}).")
    String namespace;

    @Option(
            names = "--kube-version",
            paramLabel = "VERSION",
            defaultValue = ChartRenderer.KUBERNETES,
            description = "Version of the cluster to render for (default: ${DEFAULT-VALUE}).")
    String kubernetes;

    @Mixin
    ValuesOptions given = new ValuesOptions();

    public TemplateCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() {
        Template template = Template.render(cli.installation(), name, namespace, given.read(), kubernetes);
        out().print(template.manifest());
        out().flush();
        template.newCertificates().ifPresent(this::warn);
        return ExitCode.OK;
    }

    /** On stderr, because another program reads stdout. */
    private void warn(String secret) {
        PrintWriter err = spec.commandLine().getErr();
        err.printf(
                "warning: these certificates and their CA are new, and the next run creates others, which no client"
                        + " trusts; apply them once, and use --set tls.existingSecret=%s from then on%n",
                secret);
        err.flush();
    }
}
