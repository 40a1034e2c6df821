package io.arkeeper.cli.kube.doctor;

import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.doctor.FindingCode;
import io.arkeeper.cli.kube.objects.ContainerView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.core.ControlToken;
import io.arkeeper.core.application.Applications;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds settings that defeat a protection. It reads only StatefulSets and ConfigMaps.
 * The chart's {@code checks/_access.tpl} has the same rules for Helm's notes.
 */
public final class AccessChecks {
    private static final Set<String> WORDS_WITH_PATHS = Set.of("dump", "wchc", "wchp", "*");
    private static final String WORDS = "limits.words=";
    private static final String SKIP_ACL = "-Dzookeeper.skipACL=yes";
    private static final String ON_THE_NODE = "With hostNetwork, each process on a member's node";
    private static final String IN_THE_POD = "A sidecar or kubectl port-forward";
    private static final String ON_THIS_MACHINE = "Each process on this machine";
    private static final String AS_SUPERUSER = "read and change all data as the superuser.";

    private final List<ContainerView> containers;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, String> files = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    private AccessChecks(List<StatefulSetView> sets, List<Tree> configMaps) {
        containers = sets.stream()
                .flatMap(set -> set.podSpec().containers().stream())
                .toList();
        containers.stream()
                .flatMap(container -> container.env().stream())
                .forEach(variable -> variables.putIfAbsent(
                        variable.requiredText("name"), variable.text("value").orElse("")));
        configMaps.forEach(map -> files.putAll(map.textsByKey("data")));
    }

    /**
     * For members in pods.
     *
     * @param sets of the voters and the observers
     * @param configMaps empty if they cannot be read; applications and ACLs are then unknown
     */
    public static List<Finding> of(List<StatefulSetView> sets, List<Tree> configMaps, boolean hasNetworkPolicy) {
        boolean hostNetwork = sets.stream().anyMatch(set -> set.podSpec().usesHostNetwork());
        return new AccessChecks(sets, configMaps)
                .examine(hostNetwork ? ON_THE_NODE : IN_THE_POD, hostNetwork, hasNetworkPolicy);
    }

    /** For members that run as processes on this machine, where the settings of a pod's network have no effect. */
    public static List<Finding> ofProcesses(List<StatefulSetView> sets, List<Tree> configMaps) {
        return new AccessChecks(sets, configMaps).examine(ON_THIS_MACHINE, false, false);
    }

    /** @param neighbours what shares the members' loopback, as the subject of a sentence */
    private List<Finding> examine(String neighbours, boolean hostNetwork, boolean hasNetworkPolicy) {
        boolean tls = is("ARKEEPER_TLS_ENABLED", "true");
        boolean plaintext = is("ARKEEPER_TLS_PLAINTEXT_CLIENTS", "true");
        boolean certificates = tls && is("ARKEEPER_TLS_CLIENT_AUTH", "need") && !plaintext;
        boolean required = is("ARKEEPER_AUTH_REQUIRED", "true");
        boolean token = variables.containsKey(ControlToken.VARIABLE);
        boolean applications = files.containsKey(Applications.FILE);
        boolean logins = applications
                || required
                || variables.containsKey("ARKEEPER_AUTH_USERS")
                || variables.containsKey("ARKEEPER_AUTH_KEYTAB")
                || lines("chroots.properties").anyMatch(line -> !line.endsWith("=world:anyone:cdrwa"));
        boolean membersAuthenticate = tls || is("ARKEEPER_AUTH_QUORUM_MODE", "require");
        FindingCode loopback = hostNetwork ? FindingCode.HOST_NETWORK : FindingCode.LOOPBACK_OPEN;

        when(
                (logins || token || variables.containsKey("ARKEEPER_AUTH_QUORUM")) && !membersAuthenticate,
                FindingCode.QUORUM_PORT_OPEN,
                "Members do not authenticate each other: each process that reaches serverPort can join them, and "
                        + AS_SUPERUSER,
                "set tls.enabled=true, or auth.quorum with the mode require");
        when(
                (hostNetwork || logins || certificates) && !token,
                loopback,
                neighbours + " reaches controlPort without credentials, and can " + AS_SUPERUSER,
                "set auth.controlToken=true");
        when(
                certificates && !required,
                loopback,
                neighbours + " reaches clientPort without a certificate, and can read and change data.",
                "set auth.required=true");
        when(
                hostNetwork && hasNetworkPolicy,
                FindingCode.HOST_NETWORK,
                "With hostNetwork, most network plugins do not apply the NetworkPolicy to the members.",
                "remove hostNetwork, or replace the policy with the nodes' firewall");
        when(
                tls && plaintext,
                FindingCode.PLAINTEXT_CLIENTS,
                "tls.plaintextClients=true: clients can still connect without TLS, on clientPort.",
                "set it to false when all clients use TLS");
        words().forEach(word -> when(
                applications && WORDS_WITH_PATHS.contains(word),
                FindingCode.PATHS_SHOWN,
                "limits.words has %s, which shows the paths of all applications to every client.".formatted(word),
                "remove it"));
        when(
                containers.stream()
                        .anyMatch(each -> each.tree().asMap().toString().contains(SKIP_ACL)),
                FindingCode.ACLS_SKIPPED,
                "The JVM option " + SKIP_ACL + " turns off all ACLs: each client can read and change znodes that they"
                        + " protect, and change the ensemble's members.",
                "remove it");
        return findings;
    }

    private void when(boolean applies, FindingCode code, String sentence, String advice) {
        if (applies) {
            findings.add(code.found(sentence, advice));
        }
    }

    private boolean is(String variable, String value) {
        return value.equals(variables.get(variable));
    }

    private Stream<String> words() {
        return lines("member.properties")
                .filter(line -> line.startsWith(WORDS))
                .flatMap(line -> Stream.of(line.substring(WORDS.length()).split(",")));
    }

    private Stream<String> lines(String file) {
        return files.getOrDefault(file, "").lines().filter(line -> !line.isBlank());
    }
}
