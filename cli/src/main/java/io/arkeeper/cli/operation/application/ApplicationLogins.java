package io.arkeeper.cli.operation.application;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.Connection;
import io.arkeeper.cli.kube.KubernetesEnsemble;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.top.MemberApplications;
import io.arkeeper.cli.operation.top.MovingIn;
import io.arkeeper.core.application.Application;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.ApplicationsReport.Login;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The logins of one application or reader: {@code solr}, then {@code solr.2} and so on, of which the last is the current one. */
public final class ApplicationLogins {

    private static final String REFRESH = "arkeeper.io/refreshed-at";

    private final Connection connection;
    private final Ensemble ensemble;
    private final LiveRelease release;
    private final StoredPasswords passwords;
    private final String name;
    private final Optional<Application> own;
    private final List<Application> entries;
    private final Wait wait;
    private final Listener listener;

    /** @throws CommandFailure if the values have no application or reader of this name */
    public ApplicationLogins(
            Connection connection, ReleaseName releaseName, String name, Wait wait, Listener listener) {
        this.connection = connection;
        this.ensemble = new KubernetesEnsemble(connection, releaseName);
        this.release = LiveRelease.read(connection, releaseName);
        this.passwords = new StoredPasswords(release);
        this.name = name;
        this.wait = wait;
        this.listener = listener;
        List<Application> all = release.applications().applications();
        this.own = all.stream().filter(each -> each.name().equals(name)).findFirst();
        this.entries = all.stream()
                .filter(each -> each.name().equals(name) || each.readers().contains(name))
                .toList();
        if (entries.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "%s has no application or reader %s; it has %s"
                            .formatted(
                                    releaseName,
                                    name,
                                    all.isEmpty()
                                            ? "none"
                                            : String.join(
                                                    ", ",
                                                    all.stream()
                                                            .map(Application::name)
                                                            .sorted()
                                                            .toList())),
                    "Add the entry 'applications: {%1$s: {path: /%1$s}}' to the values, or run 'arkeeper upgrade %2$s%3$s --set applications.%1$s.path=/%1$s'."
                            .formatted(Application.nameOf(name), releaseName, connection.options()));
        }
    }

    /**
     * The Secret for the current login, as YAML, once all members accept that login.
     *
     * @param addsLogin whether to add the next login, although there is one
     * @param usesChroot whether the user has said that the application reaches its existing data through a chroot
     */
    public String secret(boolean addsLogin, boolean usesChroot) throws InterruptedException {
        if (release.needsClientCertificate()) {
            String upgrade = "arkeeper upgrade " + ensemble.name() + connection.options();
            release.clientCertificate().ifPresent(client -> client.requireUsable(Instant.now(), upgrade));
        }
        if (own.filter(Application::reportOnly).isPresent()) {
            checkMovingIn(own.get(), usesChroot);
        }
        List<String> logins = logins(passwords.all().keySet().stream());
        if (addsLogin || logins.isEmpty()) {
            // A member tells which logins it knows, but not their passwords. So a new password never gets a login that
            // a member
            // still has from a deleted Secret.
            List<String> used = logins(Stream.concat(
                    logins.stream(),
                    members().stream().flatMap(member -> known(member).map(Login::name))));
            String next = used.isEmpty() ? name : name + "." + (number(used.getLast()) + 1);
            // A concurrent run may have created the first password while the members were asked.
            boolean isNeeded =
                    addsLogin || logins(passwords.all().keySet().stream()).isEmpty();
            if (isNeeded && passwords.create(next)) {
                listener.step("created the password of %s in the Secret %s".formatted(next, passwords.secretName()));
            }
        }
        Map<String, String> stored = passwords.all();
        String login = current(stored);
        String yaml = new BindingSecret(release, listener).yaml(name, own, login, stored.get(login));
        List<MemberApplications> members =
                await(member -> obstacle(member, login), "run the command again without --new-password");
        if ((logins.isEmpty() || passwords.ofUsers().containsKey(login)) && !usesChroot) {
            own.flatMap(each -> chrootQuestion(each, members)).ifPresent(listener::warning);
        }
        listener.step("all members accept " + login
                + own.filter(each -> !each.reportOnly())
                        .map(each -> ", and confine it to " + String.join(", ", each.roots()))
                        .orElse(""));
        if (own.filter(Application::reportOnly).isPresent()) {
            listener.warning("%s has mode: report, so members neither confine it nor protect its path".formatted(name));
        }
        return yaml;
    }

    /** Says what a login does to an application that runs without one, before there is a password or a Secret. */
    private void checkMovingIn(Application entry, boolean usesChroot) throws InterruptedException {
        List<MemberApplications> members = await(this::obstacle, "run the command again");
        if (!usesChroot) {
            chrootQuestion(entry, members).ifPresent(question -> {
                throw new CommandFailure(
                        ExitCode.BAD_INPUT,
                        question,
                        "If its connect string ends with %s already, run the command again with --chroot. Nothing was changed."
                                .formatted(entry.path()));
            });
        }
        MovingIn.warnings(ensemble, members, name::equals).forEach(listener::warning);
        if (hasData(entry, members)) {
            if (entry.chroot().isEmpty()) {
                listener.warning(
                        "the Secret's connect-string has no chroot. If that of %s ends with %s, it would find no data; then give its entry 'path: %2$s, paths: null'"
                                .formatted(name, entry.path()));
            }
            listener.warning(
                    "ClickHouse and Dubbo write ACLs that admit only their login once they use its digest, so their processes without it get NoAuth at new znodes; give it to all of them at once, or log in by SASL or by a certificate with the common name %s"
                            .formatted(name));
        }
    }

    /** Members cannot tell whether a client has a chroot, because the client adds it to each path. */
    private static Optional<String> chrootQuestion(Application entry, List<MemberApplications> members) {
        return entry.chroot()
                .filter(_ -> hasData(entry, members))
                .map(path ->
                        "%1$s has znodes, and the Secret's connect-string has it as the chroot. If %2$s names that path itself, as Dubbo and Flink do, it would find no data in %1$s%1$s; then give its entry 'path: null, paths: [%1$s]'"
                                .formatted(path, entry.name()));
    }

    private static boolean hasData(Application entry, List<MemberApplications> members) {
        return members.stream()
                .flatMap(member -> member.stateOf(entry).stream())
                .anyMatch(state -> state.znodes() > 0);
    }

    /** Removes all logins but the current one, if no client can be cut off by that. */
    public void removeFormerLogins() throws InterruptedException {
        Map<String, String> stored = passwords.all();
        String login = current(stored);
        List<String> former = logins(stored.keySet().stream()).stream()
                .filter(each -> !each.equals(login))
                .toList();
        if (!former.isEmpty()) {
            requireUnused(former, login);
            passwords.remove(former);
            listener.step("removed %s from the Secret %s".formatted(String.join(", ", former), passwords.secretName()));
        }
        await(
                member -> obstacle(member, login)
                        .or(() -> logins(known(member).map(Login::name)).stream()
                                .filter(each -> number(each) < number(login))
                                .findFirst()
                                .map(each -> "still accepts " + each)),
                "run the command again");
        listener.step("all members accept %s, and no earlier login".formatted(login));
    }

    private void requireUnused(List<String> former, String login) {
        List<String> problems = new ArrayList<>();
        for (MemberApplications member : members()) {
            obstacle(member, login).ifPresent(why -> problems.add(member.pod() + " " + why));
            known(member)
                    .filter(each -> former.contains(each.name()) && each.connections() > 0)
                    .forEach(each -> problems.add(
                            "%s has connections with the login %s: %d; give these clients the Secret for %s, and restart them"
                                    .formatted(member.pod(), each.name(), each.connections(), login)));
        }
        if (problems.isEmpty()) {
            Map<String, String> users = passwords.ofUsers();
            former.stream()
                    .filter(users::containsKey)
                    .forEach(each ->
                            problems.add("no client uses %s, but it is in your Secret %s of auth.users; remove it there"
                                    .formatted(each, passwords.usersSecretName().orElseThrow())));
        }
        if (!problems.isEmpty()) {
            problems.add("No password was removed.");
            throw new CommandFailure(ExitCode.NO_SPARE, problems);
        }
    }

    private String current(Map<String, String> stored) {
        return logins(stored.keySet().stream()).reversed().stream()
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.BAD_INPUT,
                        "%s has no password; run 'arkeeper application secret %s %s%s'"
                                .formatted(name, name, ensemble.name(), connection.options())));
    }

    /** Those of this name, the oldest first. */
    private List<String> logins(Stream<String> all) {
        return all.filter(login -> Application.nameOf(login).equals(name))
                .sorted(Comparator.comparingLong(this::number))
                .toList();
    }

    private long number(String login) {
        return login.equals(name) ? 1 : Long.parseLong(login.substring(name.length() + 1));
    }

    /** Each change of a password begins with it. */
    private List<MemberApplications> members() {
        List<MemberApplications> all = MemberApplications.ofAll(ensemble, ensemble.status());
        OldMembers.refuse(all.stream().flatMap(each -> each.member().stream()).toList());
        return all;
    }

    private static Stream<Login> known(MemberApplications member) {
        return member.report().stream().flatMap(report -> report.logins().stream());
    }

    /** Why a client with this login cannot rely on this member yet, as the end of a sentence. */
    private Optional<String> obstacle(MemberApplications member, String login) {
        return obstacle(member)
                .or(() -> Optional.of("does not have the password of " + login)
                        .filter(_ -> known(member).noneMatch(each -> each.name().equals(login))));
    }

    private Optional<String> obstacle(MemberApplications member) {
        if (member.report().isEmpty()) {
            return Optional.of("does not answer, or does not serve");
        }
        for (Application entry : entries) {
            Optional<ApplicationsReport.State> state = member.report().get().applications().stream()
                    .filter(each -> each.application().equals(entry))
                    .findFirst();
            if (state.isEmpty()) {
                return Optional.of("does not have the current entry of " + entry.name());
            }
            if (entry.chroot().isPresent() && state.get().bytes() == 0) { // the znode at its path counts
                return Optional.of("does not have the path " + entry.path());
            }
        }
        return Optional.empty();
    }

    /** @return the members as they were last seen */
    private List<MemberApplications> await(Function<MemberApplications, Optional<String>> obstacle, String advice)
            throws InterruptedException {
        List<MemberApplications> seen = new ArrayList<>();
        List<String> left = wait.lastRead(
                () -> {
                    List<String> lines = new ArrayList<>();
                    seen.clear();
                    seen.addAll(members());
                    seen.forEach(member -> obstacle.apply(member).ifPresent(why -> {
                        lines.add(member.pod() + " " + why);
                        member.report().ifPresent(_ -> refreshVolumes(member.pod()));
                    }));
                    listener.progress(lines);
                    return lines;
                },
                List::isEmpty);
        if (!left.isEmpty()) {
            listener.progress(List.of());
            left.add("Not all members were ready within %d s. 'arkeeper doctor %s%s' looks for the cause; then %s."
                    .formatted(wait.timeout().toSeconds(), ensemble.name(), connection.options(), advice));
            throw new CommandFailure(ExitCode.TOO_LATE, left);
        }
        return seen;
    }

    /** The kubelet updates a pod's mounted Secrets and ConfigMaps about once a minute, and also when the pod changes. */
    private void refreshVolumes(String pod) {
        try {
            connection
                    .cluster()
                    .patch(
                            ApiResource.PODS.path(connection.namespace(), pod),
                            Map.of(
                                    "metadata",
                                    Map.of(
                                            "annotations",
                                            Map.of(REFRESH, Instant.now().toString()))));
        } catch (ClusterFailure e) {
            // The user may lack the permission. The wait is then only longer.
        }
    }
}
