package io.arkeeper.cli.adopt.kube;

import io.arkeeper.cli.adopt.kube.Journal.Mode;
import io.arkeeper.cli.adopt.kube.Journal.Step;
import io.arkeeper.cli.command.CommandFailure;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.kube.EnsembleSnapshot;
import io.arkeeper.cli.local.Plural;
import io.arkeeper.cli.local.release.Tree;
import io.arkeeper.core.adopt.AdoptionState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Undoes an adoption. Members that may have writes of their own are never removed here, and their claims are never
 * deleted: the user uninstalls them first, so the two ensembles never serve side by side.
 */
record Abort(Move move) {

    private static final String DELETES_CLAIMS = "deletesClaims";

    void run() throws InterruptedException {
        Journal journal = move.journal();
        if (journal.step() == Step.NEW) {
            move.say("%s has begun no adoption in %s; nothing to undo."
                    .formatted(move.name(), move.connection().place()));
            return;
        }
        if (journal.step() != Step.ABORTING) {
            begin();
        }
        if (!journal.mode().follows()) {
            giveVolumesBack();
        }
        new PodNames(move).remove();
        if (move.oldSet().isPresent()) {
            move.fence().lift();
        }
        new ServiceMove(move).restore();
        if (journal.mode().follows()) {
            move.release().uninstall();
            for (String policy : PeerPolicies.names(move.name())) {
                move.namespace().remove(Kind.NETWORK_POLICY, policy);
            }
        }
        settleClaims();
        journal.delete();
        move.say("The adoption is undone. "
                + move.oldSet()
                        .map(old -> "%s has %s.".formatted(old.name(), Plural.of(old.replicas(), "replica")))
                        .orElse(
                                journal.mode().isForParent()
                                        ? "Run 'helm rollback' to the last revision with the old chart."
                                        : "The old servers can use their data."));
    }

    private void begin() throws InterruptedException {
        Step step = move.journal().step();
        boolean isBeforeSwitch = isBeforeSwitch(step);
        if (!isBeforeSwitch && hasMembers()) {
            throw new CommandFailure(
                    ExitCode.ALREADY_RUNNING,
                    "%s may have acknowledged writes of its own. To go back nevertheless, %s. Nothing was changed."
                            .formatted(move.name(), move.wayBack()));
        }
        boolean isOnlyCopy = step != Step.PREPARING
                && move.journal().mode() == Mode.LIVE
                && move.oldClaims().all().isEmpty();
        if (isOnlyCopy) {
            throw new CommandFailure(
                    ExitCode.ALREADY_RUNNING,
                    "%s has no volume claims, so only %s has the data; continue with '%s'"
                            .formatted(move.old(), move.name(), move.command("")));
        }
        boolean deletesClaims = isBeforeSwitch && !move.journal().mode().rebinds();
        move.confirm("This goes back to the old servers%s. Clients that have the address of %s lose their connection."
                .formatted(deletesClaims ? ", and deletes the new members with their claims" : "", move.name()));
        move.journal().note(DELETES_CLAIMS, deletesClaims);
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
                .map(Trees::name)
                .filter(set -> !new Fence(move.namespace(), set, move.name()).isRaised())
                .filter(set -> move.namespace().get(Kind.STATEFUL_SET, set).isPresent()
                        || !OldSet.pods(move.namespace(), set).isEmpty())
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
        VolumePod pods = new VolumePod(move.namespace(), move.name(), facts.tree("newSet"));
        pods.removeAll();
        if (!facts.has("reclaimPolicies") || facts.isTrue("givenBack")) {
            return;
        }
        VolumePlan plan = VolumePlan.read(facts.tree("plan"));
        Rebinding rebinding = new Rebinding(move.namespace());
        Map<Integer, List<List<String>>> arguments = new TreeMap<>();
        for (int member : plan.claims().keySet()) {
            List<Tree> own = plan.newClaims(member, facts.tree("newSet"), false);
            for (int i = 0; i < own.size(); i++) {
                rebinding.move(Trees.name(own.get(i)), plan.claims().get(member).get(i));
            }
            arguments.put(member, List.of(plan.names(member)));
        }
        pods.run("give-back", arguments).forEach((member, report) -> move.stepLog()
                .tell(String.join(", ", plan.names(member)) + ": " + VolumePlan.sentence(report)));
        facts.textsByKey("reclaimPolicies").forEach(rebinding::reclaim);
        move.journal().note("givenBack", true); // from here on the old servers may use the volumes
        move.journal().enter(Step.ABORTING);
    }

    private void settleClaims() throws InterruptedException {
        Tree facts = move.journal().facts();
        Optional<String> newSet = facts.child("newSet").map(Trees::name);
        List<String> claims = move.namespace().list(Kind.CLAIM).stream()
                .map(Trees::name)
                .filter(claim -> newSet.filter(name -> FirstChecks.isClaimOf(name, claim))
                        .isPresent())
                .toList();
        if (facts.isTrue(DELETES_CLAIMS)) {
            for (String claim : claims) {
                move.namespace().remove(Kind.CLAIM, claim);
            }
        } else if (!claims.isEmpty()) {
            move.say("What %s has written stays in %s.".formatted(move.name(), String.join(", ", claims)));
        }
    }
}
