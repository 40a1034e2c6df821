package io.arkeeper.member.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.member.common.MemberFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsRequiredMarkerTest {

    @Test
    void anErrorOfTheVolumeIsNoMissingMarker(@TempDir Path root) throws IOException {
        Path failing = Files.createSymbolicLink(root.resolve("loop"), root.resolve("loop"));

        assertThat(new TlsRequiredMarker(root).isSet()).isFalse();
        assertThatThrownBy(new TlsRequiredMarker(failing)::isSet)
                .isInstanceOf(MemberFailure.class)
                .hasMessageContaining("it is unknown whether TLS is required");
    }
}
