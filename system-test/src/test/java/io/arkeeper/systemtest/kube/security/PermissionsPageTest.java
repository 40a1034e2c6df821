package io.arkeeper.systemtest.kube.security;

import static io.arkeeper.systemtest.kube.security.PermissionsPage.ADMINISTRATOR;
import static io.arkeeper.systemtest.kube.security.PermissionsPage.OBSERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.preflight.Right;
import io.arkeeper.core.json.Tree;
import io.arkeeper.systemtest.kube.security.PermissionsPage.Permission;
import io.arkeeper.systemtest.kube.security.PermissionsPage.Role;
import io.arkeeper.testing.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of RBAC and docs/rbac.yaml agree with the commands, the chart and preflight. {@link PermissionsIT} tries them. */
final class PermissionsPageTest {

    private static final Path TEMPLATES = Path.of("..", "charts", "zookeeper", "templates");
    private static final Pattern KIND = Pattern.compile("(?m)^apiVersion: (\\S+)\nkind: (\\S+)$");

    @Test
    void eachCommandThatReachesACluster_isInOneRow() {
        List<String> reaching = Stream.of(ManualPage.of("commands.md").text().split("\n### "))
                .skip(1)
                .filter(section -> section.contains("`--kubeconfig`"))
                .map(section -> section.lines().findFirst().orElseThrow())
                .toList();

        assertThat(PermissionsPage.commands().stream().filter(command -> !command.contains(" --")))
                .containsExactlyInAnyOrderElementsOf(reaching);
    }

    @Test
    void theObserver_onlyReads_andHasNeitherSecretsNorExec() {
        assertThat(OBSERVER.permissions())
                .noneMatch(permission -> permission.resource().matches("secrets|pods/(exec|attach|proxy)|.*[*].*"))
                .filteredOn(permission -> !permission.verb().matches("get|list"))
                .containsExactly(new Permission("create", "pods/portforward"));
    }

    @Test
    void theAdministrator_hasWhatTheObserverAndEachRowHave() {
        assertThat(ADMINISTRATOR.permissions()).containsAll(OBSERVER.permissions());
        PermissionsPage.rows()
                .forEach(row -> assertThat(ADMINISTRATOR.permissions()).containsAll(row.inNamespace()));
    }

    @Test
    void theAdministrator_hasWhatPreflightAsksFor_withAllObjectsOfTheChart() throws IOException {
        assertThat(ADMINISTRATOR.permissions()).containsAll(ofPreflight());
    }

    @Test
    void theAdministrator_mayGrantAllThatTheMembersRoleCanHave() throws IOException {
        String withAllRules = Files.readAllLines(TEMPLATES.resolve("role.yaml")).stream()
                .filter(line -> !line.contains("{{"))
                .collect(Collectors.joining("\n"))
                .replace("metadata:", "metadata:\n  name: members");

        assertThat(new Role(withAllRules).permissions())
                .contains(new Permission("patch", "pods/status"))
                .isSubsetOf(ADMINISTRATOR.permissions());
    }

    @Test
    void preflight_asksForWhatTheRowsOfItsCommandsName_andForThePodThatExecReads() throws IOException {
        Set<Permission> asked = ofPreflight();

        for (Right.Use use : Right.Use.values()) {
            assertThat(asked).containsAll(PermissionsPage.rowOf(use.command()).inNamespace());
        }
        assertThat(Right.needed(List.of(), "v1.36.0")).contains(new Right(Right.Use.ZK, "get", "pods"));
    }

    private static Set<Permission> ofPreflight() throws IOException {
        Set<String> made = new TreeSet<>();
        try (Stream<Path> files = Files.list(TEMPLATES)) {
            for (Path template : files.filter(Files::isRegularFile).toList()) {
                KIND.matcher(Files.readString(template))
                        .results()
                        .map(found -> Tree.of("object", Map.of("apiVersion", found.group(1), "kind", found.group(2))))
                        .forEach(object -> made.add(ApiResource.of(object).right()));
            }
        }
        assertThat(made).contains("statefulsets.apps", "certificates.cert-manager.io");
        return Right.needed(made, "v1.36.0").stream()
                .map(right -> new Permission(right.verb(), right.resource()))
                .collect(Collectors.toSet());
    }
}
