package io.arkeeper.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BackupTargetTest {
    @ParameterizedTest
    @CsvSource({
        "s3://abc, s3://abc/",
        "S3://abc/Zk, s3://abc/Zk/",
        "FILE:///Zk, file:///Zk",
        "s3://a.b-c//备份/a b+%20, s3://a.b-c/备份/a b+%20/",
        "file:///backup//zk/, file:///backup/zk"
    })
    void onlySlashesAndTheSchemeAreNormalised(String typed, String meant) {
        assertThat(BackupTarget.parse("--from", typed)).hasToString(meant);
    }

    @ParameterizedTest
    @CsvSource({
        "s3://abc/zk/v1, s3://abc/zk/",
        "s3://abc/v1/, s3://abc/",
        "file:///b/v1, file:///b",
        "s3://abc/dev1,",
        "file:///v1,"
    })
    void theFolderOfTheFormatLeadsToItsTarget(String typed, String above) {
        assertThat(BackupTarget.parse("--from", typed).aboveFormatFolder().map(Object::toString))
                .isEqualTo(Optional.ofNullable(above));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/backup", "file://backup", "file:///", "file:///a/../b", "s3://Big/a", "gs://abc"})
    void otherTextIsRefused(String typed) {
        assertThatThrownBy(() -> BackupTarget.parse("--from", typed))
                .hasMessageContaining("expected file:///FOLDER or s3://BUCKET/PREFIX");
    }
}
