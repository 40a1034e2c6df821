package io.arkeeper.member.auth;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.InvalidSettings;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.auth.Passwords;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.server.credentials.AuthSettings;
import io.arkeeper.member.server.credentials.Logins;
import io.arkeeper.member.server.credentials.Reloadable;
import io.arkeeper.member.server.credentials.ServiceKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How clients and members authenticate to a running member: reloads users and keys.
 *
 * <p>Any thread may ask it. Only the thread {@code users} reloads, and only the thread {@code kdc} writes {@code
 * kdcProblem}.
 */
public final class MemberAuth implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MemberAuth.class);

    private static final String KRB5_CONF = "java.security.krb5.conf";
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(1); // the kubelet takes up to a minute
    private static final Duration KDC_CHECK_INTERVAL = Duration.ofMinutes(5);

    private final AuthSettings settings;
    private final Logins logins;
    private final KnownApplications applications;
    private final Loop reloading = new Loop("users", RELOAD_INTERVAL, this::look);
    private final Optional<Loop> asking;
    private volatile Optional<String> kdcProblem = Optional.empty();

    private MemberAuth(AuthSettings settings, Logins logins, KnownApplications applications) {
        this.settings = settings;
        this.logins = logins;
        this.applications = applications;
        this.asking =
                settings.kerberos().map(KdcCheck::new).map(kdc -> new Loop("kdc", KDC_CHECK_INTERVAL, () -> ask(kdc)));
    }

    /**
     * Reads what is mounted.
     *
     * @param config where the ConfigMap is mounted
     * @throws MemberFailure if it cannot be used
     */
    public static MemberAuth open(AuthSettings settings, Path config) {
        settings.kerberos()
                .ifPresent(kerberos ->
                        System.setProperty(KRB5_CONF, kerberos.krb5Conf().toString()));
        Optional<Reloadable<Passwords>> users =
                settings.users().map(path -> usable("users in " + path, path, Users::ofClients));
        Optional<Reloadable<ServiceKeys>> keys = settings.kerberos()
                .map(kerberos ->
                        usable("keytab", kerberos, found -> ServiceKeys.of(found.keytab(), found.principal())));
        Optional<Logins.Members> members = settings.quorum()
                .map(quorum -> new Logins.Members(
                        quorum.user(),
                        usable(
                                "users of members in " + quorum.users(),
                                quorum,
                                found -> Users.ofMembers(found.users(), found.user()))));
        KnownApplications applications =
                usable("applications", config, found -> KnownApplications.open(found, settings.applications()));
        return new MemberAuth(settings, new Logins(users, keys, members, applications), applications);
    }

    private static <S, T> T usable(String what, S source, Function<S, T> open) {
        try {
            return open.apply(source);
        } catch (InvalidSettings e) {
            throw unusable(what, String.join("; and ", e.problems()));
        } catch (InvalidSetting e) {
            throw unusable(what, e.getMessage());
        }
    }

    private static MemberFailure unusable(String what, String why) {
        return new MemberFailure(MemberExit.BAD_CONFIGURATION, "the %s cannot be used: %s".formatted(what, why));
    }

    public void start() {
        reloading.start();
        asking.ifPresent(Loop::start);
    }

    private void look() {
        reloadables().forEach(Reloadable::look);
        applications.combine();
    }

    private void ask(KdcCheck kdc) {
        Optional<String> answer = kdc.problem();
        if (!answer.equals(kdcProblem)) {
            kdcProblem = answer;
            answer.ifPresentOrElse(
                    problem -> LOG.error("Kerberos: {}", problem),
                    () -> LOG.info("Kerberos: the KDC knows this member"));
        }
    }

    private Collection<Reloadable<?>> reloadables() {
        Stream<Reloadable<?>> configured = Stream.<Optional<? extends Reloadable<?>>>of(
                        logins.users(), logins.kerberos(), logins.members().map(Logins.Members::users))
                .<Reloadable<?>>flatMap(Optional::stream);
        return Stream.concat(configured, applications.reloadables().stream()).toList();
    }

    public KnownApplications applications() {
        return applications;
    }

    public AuthSettings settings() {
        return settings;
    }

    public Logins logins() {
        return logins;
    }

    /** Why new users or keys are refused, or why clients are. */
    public List<String> warnings() {
        return Stream.concat(
                        reloadables().stream()
                                .flatMap(each -> each
                                        .problem()
                                        .map(problem -> "the new %s are refused, the old ones stay in use: %s"
                                                .formatted(each.what(), problem))
                                        .stream()),
                        kdcProblem.stream())
                .toList();
    }

    /** How often new users or keys were adopted since the start. */
    public long adopted() {
        return reloadables().stream().mapToLong(Reloadable::adopted).sum();
    }

    /** How often new ones were refused. */
    public long refused() {
        return reloadables().stream().mapToLong(Reloadable::refused).sum();
    }

    @Override
    public void close() {
        reloading.close();
        asking.ifPresent(Loop::close);
    }
}
