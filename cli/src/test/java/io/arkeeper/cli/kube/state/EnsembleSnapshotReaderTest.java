package io.arkeeper.cli.kube.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.api.MissingRight;
import io.arkeeper.cli.kube.release.ManualEdit;
import io.arkeeper.cli.kube.state.EnsembleSnapshot.Budget;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import io.arkeeper.core.report.EnsembleReport;
import io.arkeeper.core.report.MembershipView;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnsembleSnapshotReaderTest {

    @Test
    void eventsAreReadOnlyAboutWhatMayNeedExplaining() {
        FakeCluster healthy = FakeCluster.withEnsemble();
        FakeCluster withoutOne = FakeCluster.withEnsemble().without("myzk-zookeeper-1");

        reader(healthy).read();
        reader(withoutOne).read();

        assertThat(healthy.asked()).noneMatch(path -> path.contains("/events"));
        assertThat(withoutOne.asked())
                .filteredOn(path -> path.contains("/events"))
                .containsExactly("/api/v1/namespaces/prod/events?fieldSelector=involvedObject.name%3Dmyzk-zookeeper");
    }

    @Test
    void repeatedReadsSkipHelmsRecord() {
        FakeCluster cluster = FakeCluster.withEnsemble();

        EnsembleSnapshot progress = reader(cluster).progress();

        assertThat(cluster.asked()).noneMatch(path -> path.contains("/secrets") || path.contains("/poddisruption"));
        assertThat(progress.members()).hasSize(3);
    }

    @Test
    void aMemberThatIsBeingRemovedIsAskedUntilItIsRemoved_butNotOneThatRestarts() {
        FakeCluster shrinking = FakeCluster.withEnsemble().ending("myzk-zookeeper-2");
        FakeCluster restarting = FakeCluster.withEnsemble().ending("myzk-zookeeper-2");
        shrinking.scaledTo(2);

        assertThat(reader(shrinking).progress().health().serving()).isEqualTo(3);
        assertThat(reader(restarting).progress().members()).doesNotContainKey("myzk-zookeeper-2");
    }

    @Test
    void theLeaderIsAskedAboutTheMembershipOnlyWhileThatIsNotAsItShouldBe() {
        HttpGet.Answer answer = new HttpGet.Answer(
                200,
                "{\"target\":\"the StatefulSet wants 5\",\"step\":{\"kind\":\"wait\",\"reason\":\"waiting for a\"}}");
        FakeCluster asItShouldBe = FakeCluster.withEnsemble().saying("myzk-zookeeper-2", EnsembleReport.PATH, answer);
        FakeCluster growing = FakeCluster.withEnsemble()
                .saying("myzk-zookeeper-2", EnsembleReport.PATH, answer)
                .scaledTo(5);

        assertThat(reader(asItShouldBe).read().membership()).isEmpty();
        assertThat(reader(growing).read().membership())
                .contains(new MembershipView("wait", "waiting for a", "the StatefulSet wants 5"));
        assertThat(reader(growing.silent("myzk-zookeeper-2")).read().membership())
                .isEmpty();
    }

    @Test
    void everythingOfTheReleaseButSecretsIsComparedWithWhatIsThere() {
        String service = "/api/v1/namespaces/prod/services/myzk-zookeeper";
        String budget = "/apis/policy/v1/namespaces/prod/poddisruptionbudgets/myzk-zookeeper";

        assertThat(reader(installed()).read().edits()).isEmpty();
        assertThat(reader(installed()
                                .edited(service, "spec", "type", "NodePort")
                                .withoutObject(budget))
                        .read()
                        .edits())
                .extracting(ManualEdit::path)
                .containsExactly("Service/myzk-zookeeper spec.type", "PodDisruptionBudget/myzk-zookeeper");
    }

    @Test
    void objectsOfAParentChartAreNotCompared() {
        HelmSecret release = new HelmSecret(1, "deployed", FakeCluster.NOW, Map.of(), """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: myzk-zookeeper, labels: {app: zookeeper}}
                spec:
                  replicas: 3
                  selector: {matchLabels: {app: zookeeper}}
                  template: {spec: {containers: [{image: "arkeeper/zookeeper:1"}]}}
                ---
                {apiVersion: v1, kind: Service, metadata: {name: myzk-solr, labels: {app: solr}}}
                ---
                {apiVersion: v1, kind: Service, metadata: {name: myzk-zookeeper, labels: {app: zookeeper}}}
                """);
        FakeCluster cluster = FakeCluster.installed(release.of("solr"))
                .withoutObject("/api/v1/namespaces/prod/services/myzk-solr")
                .withoutObject("/api/v1/namespaces/prod/services/myzk-zookeeper");

        assertThat(reader(cluster).read().edits())
                .extracting(ManualEdit::object)
                .containsExactly("Service/myzk-zookeeper");
    }

    @Test
    void unreadableObjectsDoNotCountAsDeleted() {
        FakeCluster cluster = installed()
                .withoutObject("/api/v1/namespaces/prod/services/myzk-zookeeper")
                .failing("/services/", new ClusterFailure(Kind.FORBIDDEN, 403, "no right to get services"));

        assertThat(reader(cluster).read().edits()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "minAvailable: 2, 2",
        "minAvailable: 50%, 2",
        "minAvailable: 100%, 3",
        "maxUnavailable: 1, 2",
        "maxUnavailable: 34%, 1",
        "maxUnavailable: 0%, 3",
        "selector: {}, 0"
    })
    void aBudgetSaysHowManyStayOrHowManyMayGo_asANumberOrAShare(String spec, int stay) {
        FakeCluster cluster = FakeCluster.withEnsemble();
        cluster.put("/apis/policy/v1/namespaces/prod/poddisruptionbudgets/myzk-zookeeper", """
                metadata: {name: myzk-zookeeper}
                spec: {%s}
                status: {disruptionsAllowed: 1}
                """.formatted(spec));

        assertThat(reader(cluster).read().budget()).hasValue(new Budget(stay, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "v1.34.9, get,    get pods/portforward",
        "v1.34.9, create, ''",
        "v1.36.2, create, create pods/portforward",
        "v1.36.2, get,    get pods/portforward"
    })
    void aMissingRightIsReported_notMissingAnswers(String version, String forbidden, String missing) {
        FakeCluster cluster = FakeCluster.withEnsemble().forbidding(forbidden + " pods/portforward");
        cluster.put("/version", "gitVersion: " + version);
        for (String pod : List.of("myzk-zookeeper-0", "myzk-zookeeper-1", "myzk-zookeeper-2")) {
            cluster.silent(pod);
        }

        EnsembleSnapshot snapshot = reader(cluster).progress();

        assertThat(snapshot.missingRight().map(MissingRight::right).orElse("")).isEqualTo(missing);
        if (!missing.isEmpty()) {
            String sentence =
                    "the user of context 'test' has no right to %s in namespace prod; ask for a Role that allows it"
                            .formatted(missing);
            assertThat(snapshot.conditions())
                    .extracting(PodCondition::sentence)
                    .containsOnly("runs, but cannot be asked: " + sentence);
            assertThatThrownBy(snapshot::requireAnswers).hasMessage(sentence);
        }
    }

    @Test
    void aConnectionThatIsRefusedIsAMissingRight_alsoWhereNoReviewSaysSo() {
        FakeCluster cluster =
                FakeCluster.withEnsemble().failing("portforward", new ClusterFailure(Kind.FORBIDDEN, 403, "no right"));

        assertThat(reader(cluster).progress().missingRight().map(MissingRight::right))
                .hasValue("get and create pods/portforward");
    }

    private static FakeCluster installed() {
        return FakeCluster.installed(new HelmSecret(1, "deployed", FakeCluster.NOW, Map.of(), """
                apiVersion: v1
                kind: Secret
                metadata: {name: myzk-zookeeper-tls}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: myzk-zookeeper}
                spec: {type: ClusterIP}
                ---
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: myzk-zookeeper}
                spec: {minAvailable: 2}
                ---
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: myzk-zookeeper}
                spec:
                  replicas: 3
                  selector: {matchLabels: {app: zookeeper}}
                  template: {spec: {containers: [{image: "arkeeper/zookeeper:1"}]}}
                """));
    }

    private static EnsembleSnapshotReader reader(FakeCluster cluster) {
        return new EnsembleSnapshotReader(cluster, "test", "prod", "myzk", Clock.systemUTC());
    }
}
