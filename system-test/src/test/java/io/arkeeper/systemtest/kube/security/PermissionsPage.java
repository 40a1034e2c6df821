package io.arkeeper.systemtest.kube.security;

import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.core.json.Tree;
import io.arkeeper.testing.ManualPage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Roles of docs/rbac.yaml, and the table of RBAC in docs/reference.md. */
final class PermissionsPage {

    private static final ManualPage PAGE = ManualPage.of("reference.md");

    static final Role OBSERVER = role("arkeeper-observer");
    static final Role ADMINISTRATOR = role("arkeeper-administrator");

    private PermissionsPage() {}

    /** @param resource as in {@code statefulsets.apps} or {@code pods/exec} */
    record Permission(String verb, String resource) {

        /** As a rule of a Role. */
        String rule() {
            String[] parts = resource.split("\\.", 2);
            return "{apiGroups: ['%s'], resources: [%s], verbs: [%s]}"
                    .formatted(parts.length > 1 ? parts[1] : "", parts[0], verb);
        }
    }

    record Role(String yaml) {

        String name() {
            return object().tree("metadata").requiredText("name");
        }

        Set<Permission> permissions() {
            Set<Permission> all = new HashSet<>();
            for (Tree rule : object().trees("rules")) {
                for (String group : rule.texts("apiGroups")) {
                    List<String> resources = rule.texts("resources").stream()
                            .map(resource -> group.isEmpty() ? resource : resource + "." + group)
                            .toList();
                    each(rule.texts("verbs"), resources).forEach(all::add);
                }
            }
            return all;
        }

        private Tree object() {
            return RenderedManifest.of(yaml).ofKind("Role").getFirst();
        }
    }

    /**
     * What commands need if the release has {@code auth.controlToken}.
     *
     * @param commands each with the options that decide on its row
     * @param inNamespace beyond the Role
     */
    record Row(List<String> commands, Role role, Set<Permission> inNamespace, Set<Permission> inCluster) {}

    static List<Row> rows() {
        return PAGE.section("## RBAC").rows().stream()
                .map(cells -> new Row(
                        ManualPage.code(cells.getFirst()),
                        cells.get(1).equals("the administrator's Role") ? ADMINISTRATOR : OBSERVER,
                        permissions(cells.get(1)),
                        permissions(cells.get(2))))
                .toList();
    }

    static List<String> commands() {
        return rows().stream().flatMap(row -> row.commands().stream()).toList();
    }

    static Row rowOf(String command) {
        return rows().stream()
                .filter(row -> row.commands().contains(command))
                .findFirst()
                .orElseThrow(() -> new AssertionError("docs/reference.md has no row for " + command));
    }

    private static Role role(String name) {
        return Stream.of(ManualPage.of("rbac.yaml").text().split("(?m)^---\n"))
                .map(Role::new)
                .filter(role -> role.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** @param cell such as {@code `get`, `create` on `pods/exec`; `delete` on `pods`} */
    private static Set<Permission> permissions(String cell) {
        return Stream.of(cell.split(";"))
                .map(clause -> clause.replaceAll("`--[a-z-]+`", "").split(" on ", 2))
                .filter(parts -> parts.length == 2)
                .flatMap(parts -> each(ManualPage.code(parts[0]), ManualPage.code(parts[1])))
                .collect(Collectors.toSet());
    }

    private static Stream<Permission> each(List<String> verbs, List<String> resources) {
        return verbs.stream().flatMap(verb -> resources.stream().map(resource -> new Permission(verb, resource)));
    }
}
