package io.arkeeper.systemtest.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.LocalShell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore into a new ensemble without the lost one's Secrets, with the certificates that the chart issues. */
@Tag("long")
final class LockedOutClientsST {

    private static final String VALUES = "--users users --set servers=1,tls.enabled=true,tls.plaintextClients=true"
            + ",applications.solr.path=/solr,applications.kafka.path=/kafka";

    @Test
    void eachLoginAndCertificateIsNamed_butNoneInTheEnsembleThatWroteThem(@TempDir Path root) throws Exception {
        Path users = root.resolve("users");
        try (LocalShell lost = new LocalShell(root)) {
            Files.writeString(users, "solr=%1$s\nkafka=%1$s\nnifi=%1$s\nann=%1$s".formatted("correct horse 1"));
            lost.up(VALUES + ",applications.nifi.path=/nifi");
            try (ZooKeeper solr = lost.connect()) {
                solr.addAuthInfo("digest", "solr:correct horse 1".getBytes(UTF_8));
                await().atMost(LocalShell.TIMEOUT).ignoreExceptions().until(() -> solr.exists("/solr", false) != null);
                solr.create("/solr/own", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            }
            assertThat(lost.run("""
                    until arkeeper zk -- stat /zookeeper/applications && arkeeper zk -- stat /nifi; do :; done
                    until arkeeper zk -- create /kafka/open; do :; done
                    arkeeper zk -- create /shared x sasl:ann:r,x509:CN=myzk-zookeeper-client:r
                    arkeeper export / --file all.jsonl.gz
                    arkeeper import all.jsonl.gz --to /copy --dry-run
                    arkeeper zk -- create /other x x509:CN=old-zookeeper-client:r
                    arkeeper backup now
                    arkeeper restore --dry-run
                    """)).doesNotContain("applications or readers", "ACLs name");
        }
        try (LocalShell next = new LocalShell(root)) {
            Files.writeString(users, "solr=another horse 2");
            next.up(VALUES);

            for (String options : List.of("--from file://$PWD/backup --path / --dry-run", "--dry-run", "--yes")) {
                assertThat(next.run("arkeeper restore " + options))
                        .contains(
                                "values lack these applications or readers of the restored znodes: nifi.",
                                "have no password in this ensemble: kafka.",
                                "do not have in this ensemble: solr.",
                                "users that this ensemble lacks: sasl:ann.",
                                "each CA of this ensemble: x509:CN=myzk-zookeeper-client, x509:CN=old-zookeeper-client.",
                                "of another release: x509:CN=old-zookeeper-client.");
            }
        }
        try (LocalShell withoutLogins = new LocalShell(root)) {
            withoutLogins.run("arkeeper up -d --timeout 300 --set heap=128M,servers=1");
            assertThat(withoutLogins.run(2, "arkeeper import all.jsonl.gz --yes"))
                    .contains("lacks the scheme 'sasl'");
        }
    }
}
