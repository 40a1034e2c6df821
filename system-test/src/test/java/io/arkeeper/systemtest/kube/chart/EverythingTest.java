package io.arkeeper.systemtest.kube.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Each value of the chart is set to something other than its default by a test on a cluster, or is listed here with a
 * reason.
 */
final class EverythingTest {

    private static final Path CHART = Path.of("..", "charts", "zookeeper");

    /** The test that sets a value, by the value's path. */
    private static final Map<String, String> SET_BY = Map.ofEntries(
            Map.entry("servers", "ScaleIT"),
            Map.entry("appLabel", "OverlapIT"),
            Map.entry("checkSelectors", "OverlapIT"),
            Map.entry("checkQuorum", "PlatformsIT"),
            Map.entry("volumePermissions.enabled", "PlatformsIT"),
            Map.entry("claimSelector.matchLabels", "StorageIT"),
            Map.entry("tls.existingSecret", "PlatformsIT"),
            Map.entry("tls.caBundle.existingConfigMap", "PlatformsIT"),
            Map.entry("tls.caBundle.key", "PlatformsIT"),
            Map.entry("tls.enabled", "TlsIT"),
            Map.entry("tls.plaintextClients", "TlsIT"),
            Map.entry("tls.selfSignedDays", "TlsIT"),
            Map.entry("auth.users.existingSecret", "AuthIT"),
            Map.entry("auth.required", "AdministratorIT"),
            Map.entry("auth.controlToken", "ProductionIT"),
            Map.entry("auth.rootAcl", "AdministratorIT"),
            Map.entry("auth.kerberos.keytabSecret", "ClusterKerberosIT"),
            Map.entry("auth.kerberos.principal", "ClusterKerberosIT"),
            Map.entry("auth.kerberos.krb5Conf", "ClusterKerberosIT"),
            Map.entry("auth.quorum.existingSecret", "AuthIT"),
            Map.entry("auth.quorum.mode", "AuthIT"),
            Map.entry("test.user", "AuthIT"),
            Map.entry("clusterDomain", "ChartIT"),
            Map.entry("service.loadBalancerClass", "LoadBalancerIT"),
            Map.entry("service.loadBalancerSourceRanges", "LoadBalancerIT"),
            Map.entry("externalAccess.loadBalancerClass", "LoadBalancerIT"),
            Map.entry("externalAccess.loadBalancerSourceRanges", "LoadBalancerIT"),
            Map.entry("podMonitor.enabled", "MonitorsIT"),
            Map.entry("podMonitor.interval", "MonitorsIT"),
            Map.entry("podMonitor.scrapeTimeout", "MonitorsIT"),
            Map.entry("podMonitor.labels", "MonitorsIT"),
            Map.entry("peersService.enabled", "PeersServiceIT"),
            Map.entry("serviceMonitor.enabled", "MonitorsIT"),
            Map.entry("serviceMonitor.interval", "MonitorsIT"),
            Map.entry("serviceMonitor.scrapeTimeout", "MonitorsIT"),
            Map.entry("serviceMonitor.labels", "MonitorsIT"),
            Map.entry("merge.podMonitor", "MonitorsIT"),
            Map.entry("merge.serviceMonitor", "MonitorsIT"),
            Map.entry("prometheusRule.enabled", "MonitorsIT"),
            Map.entry("prometheusRule.labels", "MonitorsIT"),
            Map.entry("prometheusRule.alertLabels", "MonitorsIT"),
            Map.entry("prometheusRule.disabled", "MonitorsIT"),
            Map.entry("prometheusRule.for", "MonitorsIT"),
            Map.entry("prometheusRule.severity", "MonitorsIT"),
            Map.entry("prometheusRule.runbookUrl", "MonitorsIT"),
            Map.entry("prometheusRule.extraRules", "MonitorsIT"),
            Map.entry("dashboard.enabled", "MonitorsIT"),
            Map.entry("dashboard.labels", "MonitorsIT"),
            Map.entry("dashboard.annotations", "MonitorsIT"),
            Map.entry("merge.prometheusRule", "MonitorsIT"),
            Map.entry("merge.dashboard", "MonitorsIT"),
            Map.entry("adopt", "AdoptIT"),
            Map.entry("backup.target", "BackupPageIT"),
            Map.entry("backup.existingClaim", "BackupPageIT"),
            Map.entry("backup.s3.endpoint", "BackupPageIT"),
            Map.entry("backup.s3.existingSecret", "BackupPageIT"),
            Map.entry("backup.encryption.existingSecret", "BackupPageIT"),
            Map.entry("image.registry", "RealClusterIT"),
            Map.entry("image.tag", "RealClusterIT"),
            Map.entry("image.digest", "RegistryIT"));

    /** The values that no test on a cluster sets, and what a test would need. */
    private static final Map<String, String> SET_BY_NONE = Map.ofEntries(
            Map.entry("image.repository", "a registry, or the image under another name on the nodes"),
            Map.entry("claimSelector.matchExpressions", "an expression in StorageIT"),
            Map.entry("txnLog.claimSelector.matchLabels", "local volumes for the log in StorageIT"),
            Map.entry("txnLog.claimSelector.matchExpressions", "local volumes for the log in StorageIT"),
            Map.entry("secureClientPort", "another port in TlsIT"),
            Map.entry("httpsPort", "another port in TlsIT"),
            Map.entry("tls.caBundle.existingSecret", "the bundle in a Secret in PlatformsIT"),
            Map.entry("tls.clientAuth", "a client without a certificate in TlsIT"),
            Map.entry("tls.selfSigned", "a Secret that TlsIT makes"),
            Map.entry("tls.selfSignedAuthority", "two upgrades more than ten minutes apart in TlsIT"),
            Map.entry("tls.extraNames", "a look at the certificate in TlsIT"),
            Map.entry("tls.certManager.issuerRef.name", "cert-manager"),
            Map.entry("tls.certManager.issuerRef.kind", "cert-manager"),
            Map.entry("tls.certManager.issuerRef.group", "cert-manager"),
            Map.entry("tls.certManager.duration", "cert-manager"),
            Map.entry("tls.certManager.renewBefore", "cert-manager"),
            Map.entry("merge.certificate", "cert-manager"),
            Map.entry("auth.quorum.user", "another name in AuthIT"),
            Map.entry("startEmpty", "an upgrade without adopt in DependencyIT"),
            Map.entry("backup.s3.region", "a server with a region in BackupPageIT"),
            Map.entry("backup.s3.serverSideEncryption", "a server that encrypts"),
            Map.entry("backup.s3.kmsKeyId", "a key management service"),
            Map.entry("backup.s3.virtualHosted", "a DNS name for the bucket"),
            Map.entry("backup.retentionDays", "a test that runs for hours"),
            Map.entry("backup.snapshotHours", "a test that runs for hours"),
            Map.entry("backup.verifyHours", "a test that runs for hours"),
            Map.entry("global", "a parent chart, which GlobalValuesTest renders"),
            Map.entry("enabled", "it is for a chart that has this one in it, and changes nothing"));

    @Test
    void everyValueIsSetOnACluster() throws IOException {
        Set<String> expected = new TreeSet<>(schemaLeaves());
        Set<String> set = new TreeSet<>(changed(Everything.VALUES));
        set.addAll(changed(Everything.EPHEMERAL));
        set.addAll(SET_BY.keySet());
        set.addAll(SET_BY_NONE.keySet());
        set.addAll(linesOfMemberProperties());
        // Only numbers in the text of a rule, which Kubernetes does not read. ValuesTest shows each of them.
        expected.stream()
                .filter(value -> value.startsWith("prometheusRule.thresholds."))
                .forEach(set::add);

        assertThat(set).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void noValueIsSaidToBeSetElsewhereThatIsSetHere() throws IOException {
        Set<String> here = new TreeSet<>(changed(Everything.VALUES));
        here.addAll(changed(Everything.EPHEMERAL));

        assertThat(here).doesNotContainAnyElementsOf(SET_BY.keySet()).doesNotContainAnyElementsOf(SET_BY_NONE.keySet());
        assertThat(SET_BY.keySet()).doesNotContainAnyElementsOf(SET_BY_NONE.keySet());
    }

    @Test
    void theTestsThatAreNamedSpeakOfTheValue() {
        SET_BY.forEach((value, test) -> assertThat(source(test))
                .as("%s, which is said to set %s", test, value)
                .contains(value.substring(value.lastIndexOf('.') + 1)));
    }

    private static String source(String test) {
        try (Stream<Path> here = Files.walk(Path.of("src/test/java"));
                Stream<Path> inCli = Files.walk(Path.of("../cli/src/test/java"))) {
            return Stream.concat(here, inCli)
                    .filter(file -> file.endsWith(test + ".java"))
                    .map(EverythingTest::read)
                    .map(EverythingTest::withItsPage)
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A test that follows a page of the manual takes its values from there. */
    private static String withItsPage(String source) {
        Matcher page = Pattern.compile("ManualPage.of\\(\"(.+?)\"").matcher(source);
        return page.find() ? source + read(Path.of("..", "docs", page.group(1))) : source;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** The paths in the schema that these values set to something other than the default. */
    private static Set<String> changed(String values) throws IOException {
        Object defaults = yaml(read(CHART.resolve("values.yaml")));
        Object given = yaml(values);
        Set<String> changed = new TreeSet<>();
        for (String leaf : schemaLeaves()) {
            Object now = at(given, leaf);
            if (now != NOTHING && !now.equals(at(defaults, leaf))) {
                changed.add(leaf);
            }
        }
        return changed;
    }

    private static final Object NOTHING = new Object();

    private static Object at(Object values, String path) {
        Object found = values;
        for (String key : path.split("\\.", -1)) {
            if (!(found instanceof Map<?, ?> map) || !map.containsKey(key)) {
                return NOTHING;
            }
            found = map.get(key);
        }
        return found;
    }

    private static Object yaml(String text) {
        return new Load(LoadSettings.builder().build()).loadFromString(text);
    }

    /** One loop in the chart writes all of them, and SettingsReaderTest shows that members read each one. */
    private static List<String> linesOfMemberProperties() throws IOException {
        return ((List<?>) JSON.std
                        .mapFrom(read(CHART.resolve("files/values.json")))
                        .get("member"))
                .stream()
                        .map(value -> (Map<?, ?>) value)
                        .filter(value -> !(Boolean) value.get("always"))
                        .map(value -> (String) value.get("value"))
                        .toList();
    }

    private static Set<String> schemaLeaves() throws IOException {
        Map<String, Object> schema = JSON.std.mapFrom(read(CHART.resolve("values.schema.json")));
        Map<?, ?> definitions = (Map<?, ?>) schema.get("definitions");
        Map<String, Object> leaves = new TreeMap<>();
        collect("", (Map<?, ?>) definitions.get("values"), leaves);
        return leaves.keySet();
    }

    private static void collect(String path, Map<?, ?> schema, Map<String, Object> leaves) {
        if (schema.get("properties") instanceof Map<?, ?> children) {
            children.forEach((name, child) ->
                    collect(path.isEmpty() ? name.toString() : path + "." + name, (Map<?, ?>) child, leaves));
        } else {
            leaves.put(path, schema);
        }
    }
}
