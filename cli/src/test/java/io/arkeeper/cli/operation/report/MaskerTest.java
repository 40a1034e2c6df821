package io.arkeeper.cli.operation.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.jr.ob.JSON;

final class MaskerTest {
    private final Masker masker = new Masker();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at https://me:p@ss@host/a | at https://[masked]@host/a
            at https://me:a/b@host/a | at https://me:[masked]@host/a
            GET http://host/a?sig=abc failed | GET http://host/a?[masked] failed
            to [digest:u:abc:1] | to [digest:u:[masked]:1]
            user u:qUqP5cyxm6YcTAhz05Hph5gvu9M= | user u:[masked]
            with eyJhbGciOiJSUzI1NiJ9.eyJhIjoxfQ.c2ln now | with [masked] now
            Authorization: Bearer abcdefghi | Authorization: Bearer [masked]
            a.keyStorePassword = "two words" b | a.keyStorePassword = [masked] b
            Unrecognized option: -Da.b=c | Unrecognized option: -Da.b=[masked]
            -----BEGIN PRIVATE KEY-----abc | -----BEGIN PRIVATE KEY-----[masked]
            to [digest:test:qUqP5cyxm6YcTAhz05Hph5gvu9M=:1] | to [digest:[masked]:[masked]:1]
            to [auth:me:a b:31]: OK | to [auth:[masked]:31]: OK
            No authentication provider for scheme: me:abc has ip | No authentication provider for scheme: [masked]
            a new message about /a/b%3Dc d | a new message about /a/[masked]
            secret "users" not found | secret "users" not found
            """)
    void credentialsAreKnownByTheirForm(String text, String masked) {
        assertThat(masker.mask(text)).isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dubbo%3A%2F%2Fh%3A20880%2FS%3Ftoken%3DPLANTED",
                "dubbo%253a%252f%252fu%253aPLANTED%2540h",
                "user:PLANTED@host:3306",
                "jdbc:sqlserver:h;user=u;PWD={a PLANTED}",
                "jdbc:oracle:thin:scott/PLANTED@h:1521/db",
                "scott/PLANTED@db",
                "{\"pw\": \"PLANTED\"}",
                "Password/PLANTED",
                "db.AccessKey.PLANTED",
                "login PLANTED",
                "a: OK PLANTED",
                "a, create /b?k=PLANTED",
                "aPLANTED9b2c8d"
            })
    void aNameThatIsNotPlain_isMaskedWhereverAPathIsWritten(String name) {
        String superuser = "superuser - session 0x1 of the superuser, for jane: ";
        for (String form : List.of(
                superuser + "create %s: OK",
                superuser + "setAcl %s to [world:anyone:31]: OK",
                superuser + "together: delete /a, create %s, check /b: NONODE",
                "superuser - for jane: deleted %s with 3 znodes",
                "superuser - for a request at controlPort: search of the names below %s",
                "Attempting to delete candidate container: %s",
                "Failed to process sessionid:0x1 type:create reqpath:%s",
                "Invalid path %s with session 0x1",
                "Quota exceeded: %s [current count=5, softCountLimit=4]",
                "a.NoNodeException: KeeperErrorCode = NoNode for %s")) {
            assertThat(masker.mask(form.formatted("/app/" + name) + "\nnext"))
                    .doesNotContain("PLANTED")
                    .contains("/app/")
                    .endsWith("\nnext");
        }
        assertThat(masker.mask("read_per_namespace_sum{key=\"%s\"} 1.0".formatted(name.replace("\"", "\\\""))))
                .startsWith("read_per_namespace_sum{key=\"[masked]")
                .doesNotContain("PLANTED");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "superuser - session 0x1 of the superuser, for jane: together: delete /a/配置, create /b/lock-0000000001: OK",
                "Quota exceeded: /dubbo/org.apache.demo.DemoService [current count=5, softCountLimit=4]",
                "QuorumPeer[myid=1](plain=/0.0.0.0:2181)(secure=disabled) and /[::1]:2181 read '/var/run/secrets/a.1f00000abc'.",
                "write_per_namespace_sum{key=\"solr\"} 1.0"
            })
    void plainPathsFilesAndAddressesStay(String text) {
        assertThat(masker.mask(text)).isEqualTo(text);
    }

    @Test
    void secretsThatOverlapLeaveNoRest_andAShortOneIsAWord() {
        masker.add("abcdefgh");
        masker.add("efghijkl");
        masker.add("app");
        masker.add("1");

        assertThat(masker.mask("abcdefghijkl, app, apple, 1")).isEqualTo("[masked], [masked], apple, 1");
    }

    @Test
    void aBinarySecretIsFoundAsHexAndBase64() {
        masker.add(new byte[] {5, 2, -1, -2, 0, -128, 9});

        assertThat(masker.mask("0502fffe008009 BQL//gCACQ==")).isEqualTo("[masked] [masked]");
    }

    @Test
    void controlCharactersDoNotReachTheReader() {
        assertThat(masker.mask("a\u001b[2K\rb\n")).isEqualTo("a?[2K?b\n");
    }

    @Test
    void aFileWithoutRoomIsListedAsMissing() {
        ReportContents contents = new ReportContents(masker, 5);

        contents.text("first", "abcd", false);
        contents.text("second", "ab", false);

        assertThat(contents.files()).containsOnlyKeys("first");
        assertThat(contents.missing()).extracting(ReportResult.Missing::what).containsExactly("second");
    }

    /** If this fails after a value was added to the chart, add it to {@link KnownFields}. */
    @Test
    void theChartsDefaultsAreKnownFields() throws IOException {
        Map<String, Object> defaults = Tree.of(
                        "values", JSON.std.mapFrom(Files.readString(Path.of("../charts/zookeeper/files/values.json"))))
                .tree("defaults")
                .asMap();

        assertThat(new FieldFilter().values(defaults))
                .usingRecursiveComparison()
                .isEqualTo(defaults);
    }
}
