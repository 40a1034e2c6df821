package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backup that cannot work is refused, and one that can is reachable. */
class BackupTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {target: /backup}                                         | backup.target is
            {target: "file://backup"}                                 | with three slashes
            {target: "file:///backup"}                                | no volume is mounted there
            {target: "file:///a/../b", existingClaim: a}              | without . and ..
            {target: "file:///var/lib/zookeeper/b", existingClaim: a} | that the member does not use itself
            {target: "s3://abc", s3: {existingSecret: a}}             | there is no default
            {target: "s3://abc", s3: {endpoint: "http://s3"}}         | backup.s3.existingSecret is empty
            {s3: {endpoint: "s3.example.com"}}                        | expected http://HOST[:PORT]
            {target: "s3://abc", s3: {endpoint: "minio:9000", existingSecret: a}} | with the scheme
            {target: "s3://abc", s3: {endpoint: "http://s3", existingSecret: A_}} | the name of a Secret
            {s3: {serverSideEncryption: rot13, kmsKeyId: a}}          | AES256
            {s3: {serverSideEncryption: AES256, kmsKeyId: a}}         | set that to aws:kms
            {s3: {endpoint: "http://s3:70000"}}                       | expected a port up to 65535
            """)
    void valuesThatCannotWork_areRefused(String backup, String problem) {
        assertThat(Refusal.problems(HELM, MYZK.with("backup: " + backup)))
                .singleElement()
                .asString()
                .contains(problem);
    }

    @Test
    void aFolderCanBeOnAVolumeOfTheUser() throws Exception {
        assertThat(HELM.template(MYZK.with("""
                backup: {target: 'file:///nfs/备份 1'}
                extraVolumes: [{name: nfs, nfs: {server: nas, path: /}}]
                extraVolumeMounts: [{name: nfs, mountPath: /nfs/}]
                """))).contains("file:///nfs/备份 1").doesNotContain("backup-folder");
    }

    @ParameterizedTest
    @CsvSource({"http://s3, 80", "https://[fd00::1], 443", "https://s3:9000/, 9000"})
    void theNetworkPolicyAllowsTheEndpointsPort(String endpoint, int port) throws Exception {
        String policy = "networkPolicy: {enabled: true, egress: true}\nrbac: {create: false}\n";
        assertThat(HELM.render(MYZK.with(policy))
                        .differencesTo(
                                HELM.render(MYZK.with(policy + "backup: {s3: {endpoint: '%s'}}".formatted(endpoint)))))
                .containsExactly(
                        "NetworkPolicy/myzk-zookeeper spec.egress[2]: absent -> {\"ports\":[{\"port\":%d,\"protocol\":\"TCP\"}]}"
                                .formatted(port));
    }
}
