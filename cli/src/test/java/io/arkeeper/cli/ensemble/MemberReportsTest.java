package io.arkeeper.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.EnsembleReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.jr.ob.JSON;

final class MemberReportsTest {

    /** Every field, in the order in which members write them. */
    private static final String MEMBER = """
            {"name":"zk-0","namespace":"prod","statefulSet":"zk","ordinal":0,"id":1,"observer":false,"version":"0.1.0",
            "zookeeper":"3.9.5","pid":123,"controlPort":8081,"startedAt":"2026-11-23T08:00:00Z",
            "time":"2026-11-23T09:00:00Z","state":"BROKEN","ready":false,"cause":"stopping","reason":"stops",
            "role":"follower","leader":3,"epoch":7,"zxid":"0x700000003","differsSince":"0x700000002","connections":2,
            "znodes":5,"servers":9,"leaving":true,"ensemble":"00000000000000f1","proposal":"00000000000000f2",
            "configVersion":"0x100000000","config":["server.1=zk-0.b:2888:3888:participant;0.0.0.0:2181"],
            "peers":[{"id":1,"name":"zk-0","host":"zk-0.b","role":"participant","self":true}],
            "disk":{"content":"DATA","path":"/data","freeBytes":300,"totalBytes":400,"snapshots":3,"logs":4,"alarm":"full"},
            "tls":{"wanted":true,"required":false,"plaintextClients":false,"secureClientPort":2281,"serial":"1f",
            "notAfter":"2027-01-01T00:00:00Z","authorities":2,"warning":"expires"},
            "auth":{"sasl":true,"required":false,"quorum":true,"warning":"another key"}}
            """.replace("\n", "");

    @Test
    void aMemberReportIsWrittenAsItWasRead() throws IOException {
        MemberReport report = MemberReports.read(MEMBER).orElseThrow();

        assertThat(JSON.std.asString(report.toMap())).isEqualTo(MEMBER);
        assertThat(report.disk().holdsData()).isTrue();
        assertThat(report.tls().flatMap(TlsReport::securePort)).hasValue(2281);
    }

    @Test
    void anEnsembleReportIsWrittenAsItWasRead() throws IOException {
        String json = """
                {"leader":"zk-0","configVersion":"0x2","voters":["zk-0"],"observers":[],"target":"wants 3",
                "step":{"kind":"wait","reason":"waiting"},"seen":{"zk-0":"SYNCED"},"lastChange":{"kind":"remove",
                "member":"zk-1","reason":"it leaves","configVersion":"0x1","at":"2026-11-23T09:00:00Z"}}
                """.replace("\n", "");

        assertThat(JSON.std.asString(Tree.strict(JSON.std.mapFrom(json))
                        .as(EnsembleReport.class)
                        .toMap()))
                .isEqualTo(json);
    }

    @Test
    void theFieldsAndValuesOfANewerMemberAreNoError() {
        MemberReport report = MemberReports.read(MEMBER.replace("stopping", "new-cause")
                        .replace("DATA", "NEW")
                        .replace("znodes", "newField"))
                .orElseThrow();

        assertThat(report.cause()).isEmpty();
        assertThat(report.znodes()).isEmpty();
        assertThat(report.disk().content()).hasValue("NEW");
    }

    @Test
    void aMemberThatRequiresTlsIsAskedOnItsControlPort() {
        HttpGet.Answer refused = new HttpGet.Answer(
                426,
                "members speak TLS: ask on httpsPort with a member's certificate, or on controlPort 8081 inside the pod");
        HttpGet.Answer answered = new HttpGet.Answer(200, "{}");

        assertThat(refused.orFromControlPort(port -> new HttpGet.Answer(200, "asked " + port)))
                .isEqualTo(new HttpGet.Answer(200, "asked 8081"));
        assertThat(answered.orFromControlPort(port -> refused)).isEqualTo(answered);
    }

    @Test
    void anotherProgramsAnswerIsNoReport() {
        assertThat(List.of(
                        "<html>",
                        "null",
                        "{}",
                        MEMBER.replace("123", "[]"),
                        MEMBER.replace("8081", "80818081808"),
                        MEMBER.replace("0x100000000", "new"),
                        MEMBER.replace("server.1=zk-0.b:2888", "server.1="),
                        MEMBER.replace("2027-01-01", "soon")))
                .allSatisfy(json -> assertThat(MemberReports.read(json)).isEmpty());
    }
}
