package io.arkeeper.member;

import static org.apache.zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.application.Applications;
import io.arkeeper.core.report.ActivityApi;
import io.arkeeper.core.report.ActivityApi.Caller;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.ApplicationsReport.Refusal;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.UserClients;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

/** Confinement, quotas and logins of applications that have a chroot. */
final class ApplicationsIT extends MemberWithApplications {

    @Test
    void anApplicationHasItsPathAndNothingElse_whateverTheAcls() throws Exception {
        start(false, SOLR, KAFKA);
        ZooKeeper solr = byDigest("solr:" + PASSWORD);
        ZooKeeper kafka = bySasl("kafka", PASSWORD);
        ZooKeeper monitor = bySasl("monitor", PASSWORD);
        ZooKeeper other = byDigest("solr:a wrong password");
        List<String> events = new CopyOnWriteArrayList<>();
        other.addWatch("/", event -> events.add(event.getPath()), AddWatchMode.PERSISTENT_RECURSIVE);

        assertThat(create(solr, "/apps", 0)).isEqualTo(Code.NODEEXISTS);
        assertThat(create(solr, "/apps/solr/conf", 1)).isEqualTo(Code.OK);
        assertThat(create(kafka, "/kafka/topic", 1)).isEqualTo(Code.OK);
        assertThat(monitor.getData("/apps/solr/conf", false, null)).hasSize(1);
        assertThat(kafka.getConfig(false, null)).isNotEmpty();
        assertThat(create(other, "/free", 1)).isEqualTo(Code.OK);

        assertThat(List.<Call>of(
                        () -> kafka.getData("/apps/solr/conf", false, null),
                        () -> kafka.exists("/apps/solr/missing", false),
                        () -> kafka.getChildren("/", false),
                        () -> kafka.getData("/free", false, null),
                        () -> kafka.create("/kafka", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL),
                        () -> kafka.multi(List.of(Op.delete("/kafka/topic", -1), Op.check("/apps/solr/conf", 0))),
                        () -> kafka.multi(List.of(Op.getData("/apps/solr/conf"))),
                        () -> monitor.setData("/apps/solr/conf", null, -1),
                        () -> other.getChildren("/apps/solr", false),
                        () -> other.create("/zookeeper/quota/apps", null, OPEN_ACL_UNSAFE, PERSISTENT),
                        () -> other.getData(Applications.ZNODE, false, null),
                        () -> other.multi(List.of(Op.delete(Applications.ZNODE, -1)))))
                .allSatisfy(call -> assertThat(code(call)).isEqualTo(Code.NOAUTH));
        await().atMost(DEADLINE).until(() -> events.contains("/free"));
        assertThat(events).containsExactly("/free");
        assertThat(kafka.exists("/kafka/topic", false)).isNotNull();
    }

    @Test
    void itsQuotaRefusesOnlyItsOwnGrowth_andLeavesItLocks() throws Exception {
        start(false, SOLR, KAFKA);
        ZooKeeper solr = bySasl("solr", PASSWORD);

        assertThat(create(solr, "/apps/solr/large", 1000)).isEqualTo(Code.BADARGUMENTS);
        for (int i = 0; i < 5; i++) {
            assertThat(create(solr, "/apps/solr/" + i, 100)).isEqualTo(Code.OK);
        }
        assertThat(report().applications().getFirst())
                .extracting("znodes", "bytes")
                .containsExactly(5L, 570L);
        assertThat(create(solr, "/apps/solr/5", 0)).isEqualTo(Code.BADARGUMENTS);
        assertThat(code(() -> solr.setData("/apps/solr/0", new byte[531], -1))).isEqualTo(Code.BADARGUMENTS);
        assertThat(code(() -> solr.setData("/apps/solr/0", new byte[530], -1))).isEqualTo(Code.OK);
        assertThat(code(() -> solr.setData("/apps/solr/0", new byte[531], -1))).isEqualTo(Code.BADARGUMENTS);

        solr.delete(solr.create("/apps/solr/lock", null, OPEN_ACL_UNSAFE, EPHEMERAL_SEQUENTIAL), -1);
        solr.multi(
                List.of(Op.create("/apps/solr/5", null, OPEN_ACL_UNSAFE, PERSISTENT), Op.delete("/apps/solr/4", -1)));
        assertThat(create(bySasl("kafka", PASSWORD), "/kafka/large", 10_000)).isEqualTo(Code.OK);
        assertThat(report().refusals())
                .extracting(Refusal::application, Refusal::reason)
                .containsExactly(tuple("solr", Refusal.QUOTA));
    }

    @Test
    void countsAndMetricsNameOnlyVerifiedApplications() throws Exception {
        start(false, SOLR, KAFKA.replace("}", ",'reportOnly':true}"));
        ZooKeeper impostor = byDigest("solr:a wrong password");
        assertThat(create(byDigest("a:b", "solr:" + PASSWORD), "/apps/solr/a", 1))
                .isEqualTo(Code.OK);
        assertThat(create(impostor, "/apps/solr/b", 1)).isEqualTo(Code.NOAUTH);
        assertThat(create(impostor, "/kafka/b", 1)).isEqualTo(Code.OK);

        await().atMost(DEADLINE)
                .untilAsserted(() -> assertThat(answer(ActivityApi.PATH + "?last=60000", ActivityApi.Counts.class)
                                .clients()
                                .counts())
                        .map(load -> load.caller().orElseThrow())
                        .filteredOn(caller -> caller.application().isPresent()
                                || caller.user().equals(Optional.of("solr")))
                        .extracting(Caller::user, Caller::application)
                        .containsExactlyInAnyOrder(
                                tuple(Optional.of("a"), Optional.of("solr")),
                                tuple(Optional.of("solr"), Optional.empty())));
        assertThat(answer(ApplicationsReport.PATH, ApplicationsReport.class).applications())
                .extracting(ApplicationsReport.State::connections)
                .containsExactly(1L, 0L);
        assertThat(member.get(ApplicationsReport.PATH).statusCode()).isEqualTo(404);
        assertThat(member.get("/metrics")
                        .body()
                        .lines()
                        .map(line -> line.replace("arkeeper_application_", "")
                                .replace('"', '\'')
                                .replaceFirst(",} (.*)\\.0$", "} $1")))
                .contains(
                        "znodes{application='solr'} 1",
                        "znodes_limit{application='solr'} 5",
                        "bytes{application='solr'} 23",
                        "bytes_limit{application='solr'} 1000",
                        "enforced{application='solr'} 1",
                        "enforced{application='kafka'} 0",
                        "refusals_total{application='solr',reason='change',enforced='true'} 1",
                        "refusals_total{application='solr',reason='quota',enforced='true'} 0",
                        "refusals_total{application='kafka',reason='change',enforced='false'} 1")
                .noneMatch(line -> line.contains("_limit{application='kafka'}"));
    }

    @Test
    void aVerifiedDigestLoginIsEnough_andAclsOutlastAChangeOfThePassword() throws Exception {
        start(true, SOLR, KAFKA);
        byDigest("kafka:" + PASSWORD).create("/kafka/own", null, CREATOR_ALL_ACL, PERSISTENT);
        assertThat(List.of("kafka:" + NEXT, "stranger:" + PASSWORD))
                .allSatisfy(login ->
                        assertThat(UserClients.outcome(byDigest(login))).isEqualTo(Code.SESSIONCLOSEDREQUIRESASLAUTH));

        secret.put(Map.of("kafka.2", NEXT));
        await().atMost(DEADLINE)
                .until(() -> report().logins().equals(List.of(new ApplicationsReport.Login("kafka.2", 0))));

        assertThat(code(() -> clients.getFirst().setData("/kafka/own", null, -1)))
                .isEqualTo(Code.OK);
        for (ZooKeeper next : List.of(byDigest("kafka.2:" + NEXT), bySasl("kafka.2", NEXT))) {
            assertThat(code(() -> next.setData("/kafka/own", null, -1))).isEqualTo(Code.OK);
        }
        assertThat(report().logins()).containsExactly(new ApplicationsReport.Login("kafka.2", 2));
        assertThat(UserClients.outcome(bySasl("kafka", PASSWORD))).isNotEqualTo(Code.OK);
    }

    @Test
    void aRemovedEntryStaysProtectedAcrossARestart_andOneThatReportsRefusesNothing() throws Exception {
        start(false, KAFKA);
        declare();
        member.close();
        member = TestMember.start(settings);
        member.awaitReady(DEADLINE);
        ZooKeeper other = byDigest();
        assertThat(create(other, "/kafka/a", 0)).isEqualTo(Code.NOAUTH);
        assertThat(report().applications().getFirst().application().removed()).isTrue();

        declare("{'name':'kafka','path':'/kafka','reportOnly':true}");
        await().atMost(DEADLINE).until(() -> create(other, "/kafka/a", 0) == Code.OK);

        assertThat(report().refusals())
                .extracting(Refusal::application, Refusal::enforced, Refusal::path)
                .containsExactly(tuple("kafka", false, "/kafka/a"));
    }
}
