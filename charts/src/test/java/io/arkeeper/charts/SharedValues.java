package io.arkeeper.charts;

import static io.arkeeper.charts.Example.BUDGET;
import static io.arkeeper.charts.Example.CLIENT_SERVICE;
import static io.arkeeper.charts.Example.CONFIG;
import static io.arkeeper.charts.Example.HEADLESS_SERVICE;
import static io.arkeeper.charts.Example.PEERS_SERVICE;
import static io.arkeeper.charts.Example.POD;
import static io.arkeeper.charts.Example.STATEFUL_SET;
import static io.arkeeper.charts.Example.TEST;
import static io.arkeeper.charts.Example.example;

import java.util.stream.Stream;

/** Values that have the same name in other charts. */
final class SharedValues {

    private static final String[] OBJECTS = {
        BUDGET,
        CONFIG,
        Example.RECORD,
        CLIENT_SERVICE,
        HEADLESS_SERVICE,
        PEERS_SERVICE,
        STATEFUL_SET,
        STATEFUL_SET + "spec.template.",
        TEST,
        "Role/myzk-zookeeper ",
        "RoleBinding/myzk-zookeeper ",
        "ServiceAccount/myzk-zookeeper "
    };

    private SharedValues() {}

    static Stream<Example> examples() {
        return Stream.of(
                example("commonLabels", "commonLabels: {team: a}", everywhere("metadata.labels.team: absent -> a")),
                example("commonAnnotations", "commonAnnotations: {a: c}", everywhere("metadata.annotations.a: b -> c"))
                        .from("commonAnnotations: {a: b}"),
                id("podSecurityContext", "runAsUser"),
                id("podSecurityContext", "runAsGroup"),
                id("podSecurityContext", "fsGroup"),
                id("containerSecurityContext", "runAsUser"),
                id("containerSecurityContext", "runAsGroup"),
                seccomp("podSecurityContext"),
                seccomp("containerSecurityContext"),
                example("volumePermissions.enabled", "volumePermissions: {enabled: false}"),
                example("extraObjects", "extraObjects: []"));
    }

    private static String[] everywhere(String change) {
        return Stream.of(OBJECTS).map(object -> object + change).toArray(String[]::new);
    }

    private static Example id(String section, String id) {
        String change = "securityContext.%s: 1000 -> 7".formatted(id);
        return example(section + "." + id, "%s: {%s: 7}".formatted(section, id), POD + change, TEST + "spec." + change);
    }

    private static Example seccomp(String section) {
        String change = "securityContext.seccompProfile.type: RuntimeDefault -> Unconfined";
        return example(
                section + ".seccompProfile",
                section + ": {seccompProfile: {type: Unconfined}}",
                POD + change,
                TEST + "spec." + change);
    }
}
