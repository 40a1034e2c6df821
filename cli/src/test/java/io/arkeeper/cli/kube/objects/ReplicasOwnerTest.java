package io.arkeeper.cli.kube.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.json.Tree;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

final class ReplicasOwnerTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Helm 4                     | {manager: helm, operation: Apply, REPLICAS}                                                     | ''
            Helm 4, then kubectl scale | {manager: helm, operation: Apply}, {manager: kubectl, operation: Update, subresource: scale, REPLICAS} | kubectl
            Helm 3, then kubectl scale | {manager: helm, operation: Update}, {manager: kubectl, operation: Update, REPLICAS}              | ''
            both set the same number   | {manager: helm, operation: Apply, REPLICAS}, {manager: kubectl, operation: Update, REPLICAS}     | ''
            """)
    void findsTheProgramThatOwnsTheNumberOfReplicas(String what, String managers, String owner) {
        String set = "metadata: {managedFields: [%s]}"
                .formatted(managers.replace("REPLICAS", "fieldsV1: {'f:spec': {'f:replicas': {}}}"));
        Object read = new Load(LoadSettings.builder().build()).loadFromString(set);

        assertThat(ReplicasOwner.of(Tree.of(what, read)).orElse("")).isEqualTo(owner);
    }
}
