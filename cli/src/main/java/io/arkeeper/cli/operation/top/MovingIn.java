package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.Printable;
import io.arkeeper.core.report.EarlierLogins;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What the ACLs in the tree will do to an application that only reports, once it uses its new login. */
public final class MovingIn {

    private MovingIn() {}

    /**
     * Asks one member, because it reads all its znodes for the answer.
     *
     * @param wanted chooses the applications by their names
     * @return sentences for a warning
     */
    public static List<String> warnings(Ensemble ensemble, List<MemberApplications> members, Predicate<String> wanted) {
        Optional<MemberApplications> asked = members.stream()
                .filter(member -> member.states()
                        .anyMatch(state -> state.application().reportOnly()
                                && state.bytes() > 0
                                && wanted.test(state.application().name())))
                .min(Comparator.comparing(MemberApplications::leads));
        if (asked.isEmpty()) {
            return List.of();
        }
        String pod = asked.get().pod();
        int port = Ensemble.controlPort(asked.get().member().orElseThrow());
        EarlierLogins found = MemberAnswers.ask(
                        ensemble, List.of(pod), _ -> port, EarlierLogins.PATH, EarlierLogins.class)
                .answers()
                .get(pod);
        if (found == null) {
            return List.of(
                    "it is not known whether ACLs name an earlier login, because %s did not answer".formatted(pod));
        }
        return found.applications().stream()
                .filter(each -> wanted.test(each.name()))
                .map(each -> Printable.of(
                        "the ACLs of %s, such as %s, allow %s more than the login %s, and members grant nothing that an ACL denies; keep the earlier login beside the new one, or add sasl:%4$s to those ACLs first"
                                .formatted(
                                        Plural.of(each.znodes(), "znode"),
                                        each.example(),
                                        String.join(", ", each.logins()),
                                        each.name())))
                .toList();
    }
}
