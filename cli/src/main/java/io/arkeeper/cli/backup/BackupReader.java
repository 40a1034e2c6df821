package io.arkeeper.cli.backup;

import com.sun.management.OperatingSystemMXBean;
import io.arkeeper.cli.access.LocalProcess;
import io.arkeeper.cli.access.MemberClient;
import io.arkeeper.cli.access.MemberClients;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.CommandFailure;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.command.ReleaseName;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.kube.PodProcess;
import io.arkeeper.cli.local.release.Tree;
import io.arkeeper.core.backup.ProgramLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.Map;

/** Lists or verifies a backup: in a member's pod, or for a folder on this machine if the ensemble does not run. */
record BackupReader(CliContext cli, ReleaseName name, TargetOptions where, PrintWriter out) {

    Tree run(Map<String, Object> request) throws IOException {
        try (MemberClient client = MemberClients.open(cli, name, where)) {
            return inPod(new BackupMembers(client), request);
        } catch (CommandFailure e) {
            if (e.exitCode() != ExitCode.NOT_RUNNING || cli.installation().fromBundle()) {
                throw e;
            }
            if (!request.containsKey("folder")) {
                throw new CommandFailure(
                        e.exitCode(),
                        e.getMessage(),
                        "to read a backup without an ensemble, give its folder: --from PATH");
            }
            return onThisMachine(request);
        }
    }

    private Tree inPod(BackupMembers members, Map<String, Object> request) throws IOException {
        try {
            return new ProgramRun(members, out).run(request);
        } finally {
            if (request.get("task").equals("verify")) {
                members.refresh(); // the leader reports the outcome
            }
        }
    }

    private Tree onThisMachine(Map<String, Object> request) {
        long heapBytes =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() / 2;
        try (PodProcess program = LocalProcess.start(cli.installation().member(), ProgramLine.arguments(heapBytes))) {
            return new ProgramConnection(program, out).carryOut(request, ProgramConnection.NO_QUESTION);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.MEMBER_FAILED,
                    "the program that reads the backup ended early (%s); check this machine's memory, and run the command again"
                            .formatted(e.getMessage()));
        }
    }
}
