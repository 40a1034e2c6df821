package io.arkeeper.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BackupTargetTest {
    @ParameterizedTest
    @CsvSource({
        "s3://abc, s3://abc/",
        "s3://a.b-c//备份/a b+%20, s3://a.b-c/备份/a b+%20/",
        "file:///backup//zk/, file:///backup/zk"
    })
    void onlySlashesAreNormalised(String typed, String meant) {
        assertThat(BackupTarget.parse("--from", typed)).hasToString(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/backup", "file://backup", "file:///", "file:///a/../b", "s3://Big/a", "gs://abc"})
    void otherTextIsRefused(String typed) {
        assertThatThrownBy(() -> BackupTarget.parse("--from", typed))
                .hasMessageContaining("expected file:///FOLDER or s3://BUCKET/PREFIX");
    }
}
