package io.arkeeper.member.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.member.server.credentials.TlsSettings;
import io.arkeeper.member.server.credentials.TlsSettings.ClientAuth;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.JsonFields;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.SourceCode;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestNames;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/api-and-formats.md lists the paths that a member answers at, and the fields of its JSON. */
final class HttpApiPageIT {

    private static final ManualPage PAGE = ManualPage.of("api-and-formats.md");
    private static final List<String> REPORTS =
            List.of("/api/v1/member", "/api/v1/ensemble", "/load", "/applications", "/disk");
    private static final String NOTHING = "nothing at this path; there is ";

    @TempDir
    private Path root;

    @Test
    void thePageKnowsWhatAMemberAnswers() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        TestAuthority authority = new TestAuthority("House");
        MountedSecret secret = new MountedSecret(root.resolve("secret"))
                .put(authority.issue("*.zk-headless.test.svc.cluster.local", "localhost"), authority);

        try (TestMember member = TestMember.start(TestMember.withTls(
                TestMember.settings(root, 0, 1),
                new TlsSettings(secret.directory(), true, false, ClientAuth.NEED, 2281, 8443)))) {
            member.awaitReady(Duration.ofSeconds(60));

            assertThat(paths(member.get("/"))).isEqualTo(documentedPaths("httpPort"));
            assertThat(paths(member.control(HttpRequest.newBuilder(), "/"))).isEqualTo(documentedPaths("controlPort"));
            for (String path : REPORTS) {
                await().untilAsserted(() -> assertThat(fields(member, path)) // the leader's report takes a moment
                        .as(path)
                        .hasSizeGreaterThan(path.equals("/applications") ? 3 : 5)
                        .filteredOn(field -> !field.startsWith("zk-") && !field.startsWith("0x")) // pods and zxids
                        .isSubsetOf(documentedFields(path)));
            }
        }
    }

    /** Also those that a member has only when something is wrong. The golden files have those of records. */
    @Test
    void everyDocumentedFieldIsWritten() {
        String code = SourceCode.of("member", "server", "core") + SourceCode.goldenJson();

        assertThat(REPORTS.stream()
                        .flatMap(path -> documentedFields(path).stream())
                        .filter(field -> !code.contains("\"" + field + "\"")))
                .isEmpty();
    }

    private static Set<String> fields(TestMember member, String path) throws Exception {
        return JsonFields.of(
                JSON.std.anyFrom(member.control(HttpRequest.newBuilder(), path).body()));
    }

    private static Set<String> paths(HttpResponse<String> answer) {
        assertThat(answer.body()).startsWith(NOTHING);
        return new TreeSet<>(
                List.of(answer.body().substring(NOTHING.length()).strip().split(", ")));
    }

    private static Set<String> documentedPaths(String port) {
        return PAGE.section("## HTTP API of a member").rows().stream()
                .filter(row -> row.getFirst().equals("`" + port + "`"))
                .map(row -> ManualPage.code(row.get(1)).getFirst().replaceFirst("^[A-Z]+ ", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> documentedFields(String path) {
        ManualPage section = PAGE.section("### " + path);
        Set<String> fields = section.fields(0);
        fields.addAll(section.fields(1));
        return fields;
    }
}
