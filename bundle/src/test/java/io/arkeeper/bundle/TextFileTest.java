package io.arkeeper.bundle;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TextFileTest {

    private static final String TEXT = "# 张三\r\nservers: 5\r\n";

    @Test
    void utf8AndUtf16WithAByteOrderMarkAreRead() {
        assertThat(TextFile.decode("values.yaml", TEXT.getBytes(UTF_8))).isEqualTo(TEXT);
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            assertThat(TextFile.decode("values.yaml", ("\uFEFF" + TEXT).getBytes(charset)))
                    .as(charset.name() + " with a mark")
                    .isEqualTo(TEXT);
        }
    }

    @Test
    void utf16WithoutAByteOrderMarkIsRefused_althoughItsBytesAreValidUtf8() {
        for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
            assertThatThrownBy(() -> TextFile.decode("token", "secret".getBytes(charset)))
                    .isInstanceOf(BundleFailure.class)
                    .hasMessage("token is not UTF-8 text: it has zero bytes, as UTF-16 without a byte-order mark has;"
                            + " save it as UTF-8");
        }
    }

    @Test
    void aFileInAnotherEncodingIsRefused() {
        assertThatThrownBy(() -> TextFile.decode("values.yaml", "a: 1\nowner: 张三\n".getBytes(Charset.forName("GBK"))))
                .isInstanceOf(BundleFailure.class)
                .hasMessage("values.yaml is not UTF-8 text: it has a character of another encoding, such as GBK or"
                        + " Windows-1252; save it as UTF-8");
    }

    @Test
    void shortAndEmptyFilesAreRead() {
        assertThat(TextFile.decode("values.yaml", new byte[0])).isEmpty();
        assertThat(TextFile.decode("values.yaml", "a".getBytes(UTF_8))).isEqualTo("a");
        assertThat(TextFile.decode("values.yaml", "\uFEFF".getBytes(UTF_16LE))).isEmpty();
    }
}
