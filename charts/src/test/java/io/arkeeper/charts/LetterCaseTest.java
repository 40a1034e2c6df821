package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value from a closed list means the same in each letter case. Such values are marked with angle brackets. */
class LetterCaseTest {

    private static final Pattern MARKED = Pattern.compile("<([^>]*)>");

    private static final String OWN = """
            claimRetention: {whenDeleted: <Delete>, whenScaled: <Delete>}
            tls: {enabled: true, clientAuth: <want>, certManager: {issuerRef: {name: corp, kind: <ClusterIssuer>}}}
            auth: {quorum: {existingSecret: members, mode: <offer>}, rootAcl: ["<world:anyone:r>", "<x509>:CN=Jane:<cdrwa>"]}
            chroots: [{path: /Solr, acl: ["<ip>:10.0.0.0/8:<rw>"]}]
            backup: {target: "<s3>://bucket/Prefix", s3: {endpoint: "<https>://s3.example.com", existingSecret: keys}}
            limits: {words: [<ruok>, <srvr>]}
            antiAffinity: <soft>
            zoneSpread: <hard>
            tolerations: [{key: Team, operator: <Exists>, effect: <NoSchedule>}]
            logLevel: <WARN>
            logFormat: <json>
            imagePullPolicy: <Never>
            service: {type: <NodePort>, externalTrafficPolicy: <Local>}
            externalAccess: {type: <LoadBalancer>, externalTrafficPolicy: <Cluster>}
            """;

    private static final String OF_BITNAMI = """
            resourcesPreset: <large>
            podAntiAffinityPreset: <soft>
            nodeAffinityPreset: {type: <hard>, key: Disk, values: [Fast]}
            updateStrategy: {type: <OnDelete>}
            podManagementPolicy: <Parallel>
            image: {pullPolicy: <Always>}
            extraEnvVars: [{name: ZOO_LOG_LEVEL, value: <DEBUG>}]
            global: {compatibility: {openshift: {adaptSecurityContext: <force>}}}
            """;

    @ParameterizedTest
    @ValueSource(strings = {OWN, OF_BITNAMI})
    void lowerAndUpperCase_renderTheSame(String values) throws Exception {
        Manifest usual = HELM.render(MYZK.with(MARKED.matcher(values).replaceAll("$1")));

        String lower = MARKED.matcher(values).replaceAll(found -> found.group(1).toLowerCase(Locale.ROOT));
        String upper = MARKED.matcher(values).replaceAll(found -> found.group(1).toUpperCase(Locale.ROOT));

        for (String other : List.of(lower, upper)) {
            assertThat(usual.differencesTo(HELM.render(MYZK.with(other))))
                    .as("only the report of the translation quotes values as they were written")
                    .allMatch(difference -> difference.contains("[arkeeper.io/translated-values]"));
        }
    }

    @Test
    void aWordThatIsNotInTheList_isRefusedAsItWasWritten() {
        assertThat(Refusal.problems(HELM, MYZK.with("logLevel: warning")))
                .containsExactly("logLevel is warning, expected ERROR, WARN, INFO or DEBUG; set it to one of them");
    }

    @Test
    void aName_isNotRespelt() {
        assertThat(Refusal.problems(HELM, MYZK.with("storageClass: Fast")))
                .singleElement()
                .asString()
                .startsWith("storageClass is Fast, expected ");
    }
}
