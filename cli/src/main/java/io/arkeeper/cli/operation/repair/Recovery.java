package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.recovery.DiskReport;
import io.arkeeper.core.recovery.DiskSummary;
import io.arkeeper.core.recovery.OperatorChoices;
import io.arkeeper.core.recovery.RecoveryOrder;
import io.arkeeper.core.recovery.RecoveryPlan;
import io.arkeeper.core.recovery.RecoveryPlan.Reform;
import io.arkeeper.core.recovery.RecoveryPlan.Refuse;
import io.arkeeper.core.recovery.Unapplied;
import io.arkeeper.core.report.MemberReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries out a recovery. The other members move their data aside first, so that none has to truncate its log when the
 * chosen member leads.
 *
 * <p>Each member checks a request again and records it on its volume before it acts. So if this program is interrupted,
 * members still complete what was requested, and their volumes show what is left to do.
 */
public final class Recovery {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Ensemble client;
    private final MemberDisks disks;
    private final Duration timeout;
    private final Listener listener;

    /** @param timeout for each step */
    public Recovery(Ensemble client, Duration timeout, Listener listener) {
        this.client = client;
        this.disks = new MemberDisks(client);
        this.timeout = timeout;
        this.listener = listener;
    }

    /** What each pod's volume holds. Changes nothing. */
    public SortedMap<String, DiskReport> readVolumes() {
        return disks.read();
    }

    /**
     * Plans, asks, and waits until all members serve.
     *
     * @param found by {@link #readVolumes}
     * @param skipped a transaction that the user gives up
     * @return the plan that was carried out
     */
    public Reform run(SortedMap<String, DiskReport> found, OperatorChoices choices, Optional<Long> skipped)
            throws InterruptedException {
        OldMembers.refuse(found.keySet().stream()
                .filter(pod -> !(found.get(pod) instanceof DiskReport.Silent))
                .flatMap(pod -> disks.self(pod).stream())
                .toList());
        List<String> withData = found.keySet().stream()
                .filter(pod -> found.get(pod).data().isPresent())
                .toList();
        Unapplied unapplied = new Unapplied(disks.applyFailures(withData), skipped);
        Reform reform = switch (RecoveryPlan.of(found, choices, unapplied)) {
            case Refuse refuse -> throw new CommandFailure(exitCode(refuse), refuse.why());
            case Reform planned -> planned;
        };
        requireCopiesKept(reform);
        requireAble(reform);
        listener.showAndRequire(consequence(reform));
        carryOut(reform, unapplied.of(reform.from().pod()).size());
        return reform;
    }

    private static int exitCode(Refuse refuse) {
        return switch (refuse.kind()) {
            case NOTHING_LEFT -> ExitCode.NO_QUORUM;
            case NOT_NEEDED, CHOICE_MISSING, WRONG_CHOICE -> ExitCode.BAD_INPUT;
        };
    }

    /** Before the first member moves its data aside, because each member checks only its own volume. */
    private void requireCopiesKept(Reform reform) {
        new MemberCopies(client)
                .requireKept(Stream.concat(Stream.of(reform.from()), reform.setAside().stream())
                        .map(disk -> self(disk.pod()))
                        .toList());
    }

    private void requireAble(Reform reform) {
        MemberReport chosen = self(reform.from().pod());
        List<MemberReport> others =
                reform.setAside().stream().map(disk -> self(disk.pod())).toList();
        MemberCopies.refuse(Stream.concat(Stream.of(chosen), others.stream())
                .filter(MemberReport::isAdopting)
                .map(member ->
                        "%s takes over an old ensemble; continue with 'arkeeper adopt', or add --abort to that. Nothing was changed"
                                .formatted(member.name()))
                .toList());
        new MemberRooms(client, listener).requireForRecovery(chosen, others);
    }

    private static String consequence(Reform reform) {
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add("%s becomes the only voter, with its data up to %s; a copy of it is kept on its volume (backup/)."
                .formatted(reform.from().pod(), Zxid.text(reform.from().restorable())));
        if (!reform.setAside().isEmpty()) {
            lines.add("The data of %s is moved aside on %s (set-aside/)."
                    .formatted(
                            reform.setAside().stream().map(DiskSummary::pod).collect(Collectors.joining(", ")),
                            reform.setAside().size() == 1 ? "its volume" : "their volumes"));
        }
        lines.add("Where room is short, these copies lack the old snapshots and logs that no start needs.");
        lines.add("The others are synced from it and get their votes back one by one.");
        lines.add("Writes that only the lost disks had acknowledged are lost.");
        reform.losses().forEach(loss -> lines.add("LOST: " + loss + "."));
        return String.join(System.lineSeparator(), lines);
    }

    /** @param skipped how many transactions the chosen member leaves out; it knows which */
    private void carryOut(Reform reform, int skipped) throws InterruptedException {
        String chosen = reform.from().pod();
        for (DiskSummary other : reform.setAside()) {
            request(other.pod(), "/resync", chosen);
            await(
                    other.pod(),
                    "move its data aside",
                    () -> disks.self(other.pod())
                            .filter(self -> self.disk().content().isPresent()
                                    && !self.disk().holdsData())
                            .isPresent());
            listener.step("%s moved its data aside".formatted(other.pod()));
        }
        String restorable = Zxid.text(reform.from().restorable());
        RecoveryOrder order = new RecoveryOrder(
                UUID.randomUUID().toString(),
                reform.epoch(),
                skipped,
                restorable,
                !reform.from().starts());
        request(chosen, RecoveryOrder.PATH, JsonText.of(order.toMap()));
        await(
                chosen,
                "serve",
                () -> disks.self(chosen).filter(MemberReport::ready).isPresent());
        listener.step("%s serves again with its data up to %s".formatted(chosen, restorable));
        await(chosen, "sync all others and give them their votes", this::allServe);
        listener.step("all members serve again");
    }

    private MemberReport self(String pod) {
        return disks.self(pod)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.TOO_LATE, "%s no longer answers; run the same command again".formatted(pod)));
    }

    private void request(String pod, String path, String body) {
        HttpGet.Answer answer = client.postControl(pod, Ensemble.controlPort(self(pod)), path, body);
        if (!answer.isSuccess()) {
            throw new CommandFailure(
                    answer.status() == 0 ? ExitCode.TOO_LATE : ExitCode.BAD_INPUT,
                    "%s refused: %s; run the same command again to read the disks again"
                            .formatted(pod, answer.body().strip()));
        }
    }

    private boolean allServe() {
        List<Optional<MemberReport>> members =
                client.pods().stream().map(disks::self).toList();
        return members.stream()
                .allMatch(self -> self.filter(MemberReport::ready)
                        .flatMap(MemberReport::config)
                        .map(EnsembleConfig::voters)
                        .filter(voters -> voters.size() == members.size())
                        .isPresent());
    }

    private void await(String pod, String action, BooleanSupplier done) throws InterruptedException {
        if (!new Wait(timeout, POLL_INTERVAL).until(done)) {
            throw new CommandFailure(
                    ExitCode.TOO_LATE,
                    "waited %d s for %s to %s; it reports: %s. Run the same command again to continue"
                            .formatted(
                                    timeout.toSeconds(),
                                    pod,
                                    action,
                                    disks.self(pod)
                                            .map(MemberReport::reason)
                                            .orElse("nothing, because it does not answer")));
        }
    }
}
