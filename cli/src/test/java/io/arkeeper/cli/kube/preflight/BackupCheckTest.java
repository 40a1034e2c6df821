package io.arkeeper.cli.kube.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.testing.FakeCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BackupCheckTest {
    private final FakeCluster cluster = FakeCluster.withEnsemble();

    private Check check(String volume) {
        return new BackupCheck(cluster, "prod")
                .of(RenderedManifest.of(Pods.with("[]", "[" + volume + "]")))
                .getFirst();
    }

    @Test
    void theSecretMustExistWithItsEntries() {
        String volume = "{name: backup-s3, secret: {secretName: s3}}";
        assertThat(check(volume))
                .isEqualTo(new Check.Fail("backup", "there is no Secret s3, and members wait for it; create it first"));
        cluster.put("/api/v1/namespaces/prod/secrets/s3", "{metadata: {name: s3}, data: {accesskey: YQ==}}");
        assertThat(check(volume))
                .isInstanceOf(Check.Fail.class)
                .asString()
                .contains("has the entries [accesskey], expected AWS_ACCESS_KEY_ID and");
        cluster.put(
                "/api/v1/namespaces/prod/secrets/s3",
                "{metadata: {name: s3}, data: {AWS_ACCESS_KEY_ID: YQ==, AWS_SECRET_ACCESS_KEY: YQ==}}");
        assertThat(check(volume)).isInstanceOf(Check.Ok.class);
    }

    @ParameterizedTest
    @CsvSource({"ReadWriteOnce, on one node only", "ReadWriteMany, all voters can mount"})
    void theClaimShouldBeShared(String mode, String sentence) {
        cluster.put(
                "/api/v1/namespaces/prod/persistentvolumeclaims/nfs",
                "{metadata: {name: nfs}, spec: {accessModes: [%s]}}".formatted(mode));
        assertThat(check("{name: backup-folder, persistentVolumeClaim: {claimName: nfs}}"))
                .asString()
                .contains(sentence);
    }
}
