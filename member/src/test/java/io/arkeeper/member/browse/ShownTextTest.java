package io.arkeeper.member.browse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The search finds what the console shows. */
final class ShownTextTest {

    private static Optional<String> found(String text, byte[] data) {
        return new ShownText(text).inData(data, new Pace());
    }

    private static byte[] gzip(byte[] data) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(data);
        }
        return packed.toByteArray();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            /a/dubbo%3A%2F%2Fhost, DUBBO://host, true
            /a/dubbo%3A%2F%2Fhost, %3a%2f,       true
            /a/app%3D%E8%AE%A2,    app=订,       true
            /a/50%-%4,             50%-%4,       true
            /a%41/b,               aA,           false
            """)
    void aNameIsFoundDecodedAndAsStored(String path, String text, boolean isFound) {
        byte[] bytes = path.getBytes(UTF_8);

        assertThat(new ShownText(text).isInName(bytes, ZnodePaths.nameStart(bytes)))
                .isEqualTo(isFound);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a":1,"b":[2]}           | "b": [ 2   | true
            { "a" : 1 }               | "a":1      | true
            {"a":"x y"}               | "a": "xy"  | false
            ["\\u8ba2\\ud83d\\ude00"] | 订😀       | true
            ["\\\\u8ba2"]             | 订         | false
            ["\\u8b                   | 订         | false
            a:b                       | a: b       | false
            """)
    void jsonIsFoundWithTheConsolesIndentsAndWithoutEscapes(String data, String text, boolean isFound) {
        assertThat(found(text, data.getBytes(UTF_8)).isPresent()).isEqualTo(isFound);
    }

    @Test
    void gbkIsFoundAndQuotedAsText_alsoInGzip() throws IOException {
        byte[] gbk = "网关 timeout".getBytes(Charset.forName("GBK"));

        assertThat(found("网关", gbk)).contains("网关 timeout");
        assertThat(found("关 TIMEOUT", gzip(gbk))).contains("网关 timeout");
        assertThat(found("网关", "\0网关".getBytes(UTF_8))).isPresent();
    }

    @Test
    void latin1IsFound_andNeverQuotedAsChinese() {
        byte[] latin1 = "city=Zürich".getBytes(Charset.forName("ISO-8859-1"));

        assertThat(found("Zürich", latin1)).contains("city=Zürich");
        assertThat(found("city", latin1)).contains("city=Z\uFFFDrich");
    }

    @Test
    void anExcerptHasWholeCharacters() {
        String around = "字".repeat(100);

        assertThat(found("x", (around + "x" + around).getBytes(UTF_8)).orElseThrow())
                .matches("…字{13,14}x字{13}…");
    }

    @Test
    void unpackingEndsAtItsLimit_andDamagedDataAreSearchedAsTheyAre() throws IOException {
        byte[] data = new byte[ShownForms.UNPACKED_BYTES + 1];
        data[data.length - 2] = 'y';
        data[data.length - 1] = 'z';
        byte[] packed = gzip(data);
        byte[] damaged = Arrays.copyOf(packed, 12);
        damaged[11] = 'w';

        assertThat(found("y", packed)).isPresent();
        assertThat(found("z", packed)).isEmpty();
        assertThat(found("w", damaged)).isPresent();
    }
}
