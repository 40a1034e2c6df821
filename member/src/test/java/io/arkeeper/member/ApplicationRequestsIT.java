package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.apache.zookeeper.ZooDefs.Ids.READ_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.application.Application;
import io.arkeeper.core.application.Applications;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ApplicationsReport.Refusal;
import io.arkeeper.core.report.EarlierLogins;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;

/** The requests with which real programs begin and end, and what readers and earlier logins meet. */
final class ApplicationRequestsIT extends MemberWithApplications {

    private static final String DUBBO =
            "{'name':'dubbo','path':'/dubbo','paths':['/dubbo','/rpc/services'],'maxZnodes':3}";

    private static List<ACL> only(String scheme, String id) {
        return new ArrayList<>(List.of(new ACL(Perms.ALL, new Id(scheme, id))));
    }

    private void awaitZnode(String path) throws Exception {
        try (ZooKeeper superuser = superuser()) {
            await().atMost(DEADLINE).until(() -> superuser.exists(path, false) != null);
        }
    }

    @Test
    void anApplicationLearnsThatAZnodeOutsideAllEntriesIsMissing_asClickHouseAsks() throws Exception {
        start(false, SOLR, KAFKA);
        ZooKeeper kafka = bySasl("kafka", PASSWORD);

        assertThat(code(() -> kafka.getData("/keeper/feature_flags", false, null)))
                .isEqualTo(Code.NONODE);
        assertThat(code(() -> kafka.getChildren("/keeper", false))).isEqualTo(Code.NONODE);
        assertThat(kafka.exists("/keeper/api_version", false)).isNull();
        assertThat(report().refusals()).isEmpty();

        assertThat(create(byDigest(), "/keeper", 1)).isEqualTo(Code.OK);
        assertThat(code(() -> kafka.getData("/keeper", false, null))).isEqualTo(Code.NOAUTH);
    }

    @Test
    void anApplicationCreatesAndDeletesItsOwnRoots_belowAClosedRoot_withinOneQuota() throws Exception {
        start(false, KAFKA);
        try (ZooKeeper superuser = superuser()) {
            superuser.setACL("/", only("sasl", "admin"), -1);
        }
        declare(KAFKA, DUBBO);
        awaitZnode("/rpc");
        await().atMost(DEADLINE)
                .until(() -> report().logins().stream()
                        .anyMatch(login -> login.name().equals("dubbo")));
        ZooKeeper dubbo = bySasl("dubbo", PASSWORD);

        assertThat(dubbo.exists("/dubbo", false))
                .as("Helix and BookKeeper format only a missing root")
                .isNull();
        assertThat(dubbo.exists("/rpc", false)).isNotNull();
        assertThat(create(dubbo, "/rpc", 0)).isEqualTo(Code.NODEEXISTS);
        for (String path : List.of("/dubbo", "/rpc/services", "/dubbo/a", "/dubbo/b", "/rpc/services/c")) {
            assertThat(create(dubbo, path, 0)).as(path).isEqualTo(Code.OK);
        }
        assertThat(dubbo.getChildren("/rpc", false)).containsExactly("services");
        assertThat(report().refusals()).isEmpty();
        assertThat(create(dubbo, "/rpc/services/d", 0)).isEqualTo(Code.BADARGUMENTS);

        dubbo.delete("/rpc/services/c", -1);
        ZooKeeper other = byDigest();
        assertThat(List.of(dubbo, other))
                .as("Flink deletes parents until one is not empty")
                .allSatisfy(client -> assertThat(code(() -> client.multi(List.of(Op.delete("/rpc", -1)))))
                        .isEqualTo(Code.NOTEMPTY));
        dubbo.delete("/rpc/services", -1);
        assertThat(code(() -> dubbo.multi(List.of(Op.delete("/rpc", -1))))).isEqualTo(Code.NOTEMPTY);
        assertThat(code(() -> dubbo.getChildren("/rpc", false))).isEqualTo(Code.NOAUTH);
        assertThat(create(dubbo, "/rpc/services", 0)).isEqualTo(Code.OK);
        assertThat(create(other, "/rpc/beside", 0)).isEqualTo(Code.NOAUTH);
    }

    @Test
    void eachRootIsStored() throws Exception {
        start(false, KAFKA, DUBBO);

        try (ZooKeeper superuser = superuser()) {
            assertThat(Tree.strict(JSON.std.mapFrom(superuser.getData(Applications.ZNODE, false, null)))
                            .as(Applications.class)
                            .applications())
                    .flatMap(Application::roots)
                    .containsExactlyInAnyOrder("/kafka", "/dubbo", "/rpc/services");
        }
    }

    @Test
    void aDeletedChrootComesBack_andOnlyTheSuperuserChangesTheAclOfItsParent() throws Exception {
        start(false, SOLR, KAFKA);
        awaitZnode("/apps/solr");
        ZooKeeper solr = bySasl("solr", PASSWORD);

        assertThat(solr.getACL("/apps", null))
                .as("Hadoop sets it if it differs")
                .isEqualTo(OPEN_ACL_UNSAFE);
        ZooKeeper other = byDigest();
        assertThat(code(() -> other.setACL("/apps", READ_ACL_UNSAFE, -1))).isEqualTo(Code.NOAUTH);
        solr.delete("/apps/solr", -1);

        awaitZnode("/apps/solr");
    }

    @Test
    void aReaderChangesNothing_hasItsAclsWithEachLogin_andReadsPastOthersOnlyIfTheEntrySaysSo() throws Exception {
        start(false, SOLR, KAFKA);
        awaitZnode("/apps/solr");
        ZooKeeper solr = bySasl("solr", PASSWORD);
        ZooKeeper monitor = bySasl("monitor.2", NEXT);
        solr.create("/apps/solr/own", new byte[1], CREATOR_ALL_ACL, PERSISTENT);
        solr.create("/apps/solr/shown", new byte[1], only("sasl", "monitor"), PERSISTENT);
        create(byDigest(), "/legacy", 1);
        Call readsOwn = () -> monitor.getData("/apps/solr/own", false, null);

        assertThat(monitor.getData("/legacy", false, null)).hasSize(1);
        assertThat(monitor.getData("/apps/solr/shown", false, null)).hasSize(1);
        assertThat(List.<Call>of(
                        () -> monitor.multi(List.of(Op.delete("/legacy", -1))),
                        () -> monitor.setData("/legacy", null, -1),
                        () -> monitor.create("/new", null, OPEN_ACL_UNSAFE, EPHEMERAL),
                        () -> monitor.setData("/apps/solr/shown", null, -1),
                        readsOwn))
                .allSatisfy(call -> assertThat(code(call)).isEqualTo(Code.NOAUTH));

        declare(KAFKA, SOLR.replace("}", ",'readersIgnoreAcls':true}"));
        await().atMost(DEADLINE).until(() -> code(readsOwn) == Code.OK);
        declare(KAFKA, SOLR.replace("}", ",'readersIgnoreAcls':true,'reportOnly':true}"));
        await().atMost(DEADLINE).until(() -> code(readsOwn) == Code.NOAUTH);
        byDigest("monitor:another password").create("/apps/solr/earlier", null, CREATOR_ALL_ACL, PERSISTENT);
        assertThat(code(() -> monitor.getData("/apps/solr/earlier", false, null)))
                .isEqualTo(Code.NOAUTH);
    }

    @Test
    void anAclOfAnEarlierLoginIsFoundInAdvance_stillHolds_andItsRefusalsAreRecorded() throws Exception {
        start(false, KAFKA.replace("}", ",'reportOnly':true}"));
        ZooKeeper earlier = byDigest("zk_admin:an earlier password");
        earlier.create("/kafka/open", null, OPEN_ACL_UNSAFE, PERSISTENT);
        earlier.create("/kafka/b", null, CREATOR_ALL_ACL, PERSISTENT);
        earlier.create("/kafka/a", null, only("sasl", "broker"), PERSISTENT);
        earlier.create("/kafka/own", null, only("sasl", "kafka.2"), PERSISTENT);
        earlier.create("/outside", null, CREATOR_ALL_ACL, PERSISTENT);

        assertThat(answer(EarlierLogins.PATH, EarlierLogins.class).applications())
                .containsExactly(
                        new EarlierLogins.Found("kafka", 2, "/kafka/a", List.of("digest:zk_admin", "sasl:broker")));
        ZooKeeper kafka = bySasl("kafka", PASSWORD);
        assertThat(code(() -> kafka.setData("/kafka/b", null, -1))).isEqualTo(Code.NOAUTH);
        assertThat(report().refusals().getFirst())
                .extracting(Refusal::reason, Refusal::enforced, Refusal::path)
                .containsExactly(Refusal.ACL, true, "/kafka/b");

        kafka.addAuthInfo("digest", "zk_admin:an earlier password".getBytes(UTF_8));
        assertThat(code(() -> kafka.setData("/kafka/b", null, -1))).isEqualTo(Code.OK);
    }
}
