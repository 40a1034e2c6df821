package io.arkeeper.cli.command.inspect;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.doctor.Diagnosis;
import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.status.BackupRemarks;
import io.arkeeper.cli.ensemble.status.QuorumStatus;
import io.arkeeper.cli.operation.top.LoadDoctor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "doctor",
        description = {
            "Explain why an ensemble is not healthy, and what to do.",
            "",
            "In a cluster it reads the pods, their events, the volume claims, Helm's records, the members' own reports and the"
                    + " objects that select them. Changes nothing. The exit codes are those of `status`.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:serving, and can lose a member",
            "2:a name, options or a kubeconfig that cannot be used",
            "3:serving, but the next loss stops writes, two members lead, or a member has failed to apply a transaction",
            "4:no quorum",
            "5:not running, or not installed",
            "10:members did not answer in time although their pods are ready: whether there is a quorum is not known"
        })
public final class DoctorCommand extends ReleaseCommand {

    @Mixin
    TargetOptions where = new TargetOptions();

    @Mixin
    OutputOption output = new OutputOption();

    public DoctorCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() {
        try (Ensemble ensemble = where.findOrRequireCluster(name, cli)) {
            Diagnosis diagnosis = new LoadDoctor(ensemble).diagnose();
            output.print(out(), diagnosis::toMap, () -> text(diagnosis));
            return diagnosis.status().exitCode();
        }
    }

    static String text(Diagnosis diagnosis) {
        List<String> lines = new ArrayList<>(List.of(diagnosis.status().sentence()));
        Optional<QuorumStatus> quorum = diagnosis.status().quorum();
        quorum.map(QuorumStatus::health).flatMap(BackupRemarks::age).ifPresent(lines::add);
        for (Finding finding : diagnosis.findings()) {
            lines.addAll(List.of(
                    "",
                    "[%s %s]"
                            .formatted(
                                    finding.severity().label(), finding.code().label()),
                    finding.sentence(),
                    "  → " + finding.advice()));
        }
        if (diagnosis.findings().stream().allMatch(finding -> finding.code().isNote()) && quorum.isPresent()) {
            if (!diagnosis.findings().isEmpty()) {
                lines.add("");
            }
            lines.add("No problem was found.");
        }
        return String.join(System.lineSeparator(), lines) + System.lineSeparator();
    }
}
