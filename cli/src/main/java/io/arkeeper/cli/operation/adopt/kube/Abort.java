package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.operation.adopt.AdoptResult;
import io.arkeeper.cli.operation.adopt.AdoptResult.Outcome;
import io.arkeeper.cli.operation.adopt.Adoption;
import io.arkeeper.cli.operation.adopt.kube.Journal.Mode;
import io.arkeeper.cli.operation.adopt.kube.Journal.Step;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.adopt.AdoptionState;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Undoes an adoption, and ends with old servers that serve or with the step that starts them.
 *
 * <p><b>Invariants:</b> members that have switched are gone before an old server starts, and their claims stay. The
 * members' copy is given up only while the old servers have their own.
 */
record Abort(Move move) {

    private static final String DELETES_CLAIMS = "deletesClaims";
    private static final String REMOVES_MEMBERS = "removesMembers";

    AdoptResult run() throws InterruptedException {
        Journal journal = move.journal();
        if (journal.step() == Step.NEW) {
            return new AdoptResult(
                    Outcome.NOTHING_TO_UNDO,
                    "%s has begun no adoption in %s; nothing to undo."
                            .formatted(move.name(), move.connection().place()));
        }
        if (journal.step() != Step.ABORTING) {
            begin();
        }
        if (journal.facts().isTrue(REMOVES_MEMBERS)) {
            removeMembers();
        }
        if (!journal.mode().follows()) {
            giveVolumesBack();
        }
        new PodNames(move).remove();
        if (move.oldSet().isPresent()) {
            move.blocker().unblock();
        }
        new ServiceMove(move).restore();
        WayBack back = new WayBack(move);
        Optional<StatefulSetView> started = move.oldSet().filter(old -> old.replicas() > 0);
        boolean deletesCopy =
                journal.facts().isTrue(DELETES_CLAIMS) && !move.memberClaims().isEmpty();
        if (started.isPresent() && deletesCopy) {
            back.awaitServing(
                    started.get(),
                    "the members keep their copy until it does, or until '%s --delete-data'; then run this command again"
                            .formatted(move.line("uninstall")));
        }
        if (journal.mode().follows()) {
            move.release().uninstall();
            for (String policy : PeerPolicies.names(move.name())) {
                move.namespace().remove(ApiResource.NETWORK_POLICIES, policy);
            }
        }
        settleClaims();
        journal.delete();
        if (started.isPresent() && !deletesCopy) {
            back.awaitServing(started.get(), "the adoption itself is undone");
        }
        return new AdoptResult(
                Outcome.UNDONE,
                "The adoption is undone. "
                        + started.map(old -> "%s serves, with %s."
                                        .formatted(old.name(), Plural.of(old.replicas(), "replica")))
                                .orElseGet(() -> "The last step: %s."
                                        .formatted(back.lastStep().orElseThrow())));
    }

    private void begin() throws InterruptedException {
        Journal journal = move.journal();
        boolean isBeforeSwitch = isBeforeSwitch(journal.step());
        boolean removesMembers = !isBeforeSwitch && hasMembers();
        requireOtherCopy(isBeforeSwitch);
        String lastStep =
                new WayBack(move).lastStep().map(" Afterwards, %s."::formatted).orElse("");
        if (removesMembers && (!move.request().acceptLoss() || journal.mode().isForParent())) {
            throw new CommandFailure(
                    ExitCode.ALREADY_RUNNING,
                    "%s may have acknowledged writes of its own. To go back nevertheless, %s.%s Nothing was changed."
                            .formatted(move.name(), move.howToUndo(), lastStep));
        }
        if (removesMembers && !move.skipPreflight()) {
            move.namespace()
                    .admission()
                    .require(move.oldSet().map(StatefulSetView::object).stream().toList(), move::warn);
        }
        boolean deletesClaims = isBeforeSwitch && !journal.mode().rebinds();
        String members = deletesClaims ? ", and deletes the new members with their claims" : "";
        if (removesMembers) {
            members = journal.mode().rebinds()
                    ? ", and uninstalls " + move.name()
                    : ", which lack all writes since the switch, and uninstalls " + move.name();
        }
        move.listener()
                .require(
                        "This goes back to the old servers%s. Clients that have the address of %s lose their connection.%s"
                                .formatted(members, move.name(), lastStep));
        journal.note(DELETES_CLAIMS, deletesClaims);
        journal.note(REMOVES_MEMBERS, removesMembers);
        journal.enter(Step.ABORTING);
    }

    /** No option overrides this: {@code uninstall --delete-data} is where a user gives up data. */
    private void requireOtherCopy(boolean isBeforeSwitch) throws InterruptedException {
        Mode mode = move.journal().mode();
        if (mode.rebinds() || (!hasMembers() && move.memberClaims().isEmpty())) {
            return;
        }
        if (mode == Mode.OUTSIDE && !isBeforeSwitch) {
            return;
        }
        Optional<String> obstacle = mode == Mode.OUTSIDE
                ? Optional.of("no member sees the old servers serve")
                : new WayBack(move).obstacle();
        if (obstacle.isEmpty() || (isBeforeSwitch && mode.follows() && needsNoCopy())) {
            return;
        }
        throw new CommandFailure(
                ExitCode.ALREADY_RUNNING,
                "%s, so %s may have the only copy of the data; continue with '%s'"
                        .formatted(obstacle.get(), move.name(), move.command("")),
                "to give up that copy, run '%s --delete-data' first. Nothing was changed."
                        .formatted(move.line("uninstall")));
    }

    /** Whether the members have got no data, or the old ensemble still serves them. */
    private boolean needsNoCopy() throws InterruptedException {
        boolean followed =
                move.journal().facts().isTrue(Move.FOLLOWED) || move.journal().step() != Step.PREPARING;
        EnsembleSnapshot members = move.members();
        if (!members.isInstalled()) {
            return !followed
                    || RunningServers.read(move.namespace(), move.old()).all().stream()
                            .anyMatch(server -> server.reading().isPresent());
        }
        Adoption adoption = move.adoption(members);
        return !(followed || adoption.state().anyHoldsData()) || adoption.oldServes();
    }

    private void removeMembers() throws InterruptedException {
        move.listener().step("uninstalling " + move.name());
        move.release().uninstall();
        move.namespace()
                .await(
                        () -> !hasMembers() && move.members().pods().isEmpty(),
                        "the pods of %s still exist; wait until they are deleted".formatted(move.name()));
        move.journal().note(REMOVES_MEMBERS, false);
        move.journal().enter(Step.ABORTING);
    }

    private boolean isBeforeSwitch(Step step) {
        if (!hasMembers()) {
            return step == Step.PREPARING;
        }
        if (step == Step.MOVED || !move.journal().mode().follows()) {
            return false;
        }
        EnsembleSnapshot members = move.members();
        if (step == Step.SWITCHING && members.isInstalled()) {
            move.adoption(members).requireUndoable();
            return true;
        }
        return members.isInstalled() && onlyFollows(members);
    }

    /** The new StatefulSet may have the name of the old one. */
    private boolean hasMembers() {
        return move.journal()
                .facts()
                .child("newSet")
                .map(Metadata::nameOf)
                .filter(set -> !new OldSetBlocker(move.namespace(), set, move.name()).isBlocked())
                .filter(set ->
                        move.namespace().get(ApiResource.STATEFUL_SETS, set).isPresent()
                                || !move.namespace().podsOf(set).isEmpty())
                .isPresent();
    }

    /** The release may have been installed anew, or upgraded by hand, since the journal was written. */
    private boolean onlyFollows(EnsembleSnapshot members) {
        AdoptionState state = move.adoption(members).state();
        return move.installed()
                        .filter(release -> Tree.of("values", release.values()).isTrue(Move.FOLLOWING))
                        .isPresent()
                && !state.hasOwnData()
                && !state.isSwitched();
    }

    private void giveVolumesBack() throws InterruptedException {
        Tree facts = move.journal().facts();
        VolumePod pods =
                new VolumePod(move.namespace(), move.name(), move.journal().newSet());
        pods.removeAll();
        if (!facts.has("reclaimPolicies") || facts.isTrue("givenBack")) {
            return;
        }
        VolumePlan plan = VolumePlan.read(facts.tree("plan"));
        Rebinding rebinding = new Rebinding(move.namespace());
        Map<Integer, VolumePod.Task> arguments = new TreeMap<>();
        for (int member : plan.claims().keySet()) {
            List<Tree> own = plan.newClaims(member, move.journal().newSet(), false);
            for (int i = 0; i < own.size(); i++) {
                rebinding.move(
                        Metadata.nameOf(own.get(i)), plan.claims().get(member).get(i));
            }
            arguments.put(member, new VolumePod.Task(List.of(plan.names(member)), List.of()));
        }
        pods.run("give-back", arguments)
                .forEach((member, report) -> move.listener()
                        .step(String.join(", ", plan.names(member)) + ": " + VolumePlan.sentence(report)));
        facts.textsByKey("reclaimPolicies").forEach(rebinding::reclaim);
        move.journal().note("givenBack", true); // from here on the old servers may use the volumes
        move.journal().enter(Step.ABORTING);
    }

    private void settleClaims() throws InterruptedException {
        List<String> claims = move.memberClaims();
        if (move.journal().facts().isTrue(DELETES_CLAIMS)) {
            for (String claim : claims) {
                move.namespace().remove(ApiResource.CLAIMS, claim);
            }
        } else if (!claims.isEmpty()) {
            move.listener().note("What %s has written stays in %s.".formatted(move.name(), String.join(", ", claims)));
        }
    }
}
