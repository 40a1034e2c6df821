package io.arkeeper.member.browse;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Names and data in UTF-8, decoded as the console's {@code names.js} and {@code readable.js} decode them. */
final class ShownForms {

    static final int UNPACKED_BYTES = 4 << 20;

    /** What a user can choose for data that are not UTF-8: the supersets that browsers use for GBK and Latin-1. */
    static final List<Charset> ENCODINGS = List.of(Charset.forName("GB18030"), Charset.forName("windows-1252"));

    private ShownForms() {}

    static byte[] urlDecoded(byte[] path, int from) {
        ByteArrayOutputStream decoded = new ByteArrayOutputStream(path.length - from);
        for (int i = from; i < path.length; ) {
            int escaped = path[i] == '%' ? hex(path, i + 1, 2) : -1;
            decoded.write(escaped < 0 ? path[i] : escaped);
            i += escaped < 0 ? 1 : 3;
        }
        return decoded.toByteArray();
    }

    /** The beginning of data in gzip or zlib. Other data, and damaged ones, stay as they are. */
    static byte[] unpacked(byte[] data) {
        int magic =
                data.length < 2 ? 0 : Short.toUnsignedInt(ByteBuffer.wrap(data).getShort());
        if (magic != 0x1f8b && magic != 0x7801 && magic != 0x785e && magic != 0x789c && magic != 0x78da) {
            return data;
        }
        InputStream packed = new ByteArrayInputStream(data);
        try (InputStream in = magic == 0x1f8b ? new GZIPInputStream(packed) : new InflaterInputStream(packed)) {
            return in.readNBytes(UNPACKED_BYTES);
        } catch (IOException e) {
            return data;
        }
    }

    /** Empty for data that are UTF-8, or that are not in this encoding. */
    static Optional<byte[]> decoded(byte[] data, Charset encoding) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        return !decodes(data, UTF_8, _ -> {})
                        && decodes(
                                data,
                                encoding,
                                piece -> text.writeBytes(piece.toString().getBytes(UTF_8)))
                ? Optional.of(text.toByteArray())
                : Optional.empty();
    }

    /** In pieces, so that the heap needs no copy in UTF-16. The last character may be cut off. */
    private static boolean decodes(byte[] data, Charset charset, Consumer<CharBuffer> pieces) {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(data);
        CharBuffer piece = CharBuffer.allocate(Math.min(data.length + 2, 8192));
        CoderResult result;
        do {
            result = decoder.decode(in, piece.clear(), false);
            pieces.accept(piece.flip());
        } while (result.isOverflow());
        return !result.isError();
    }

    static boolean beginsAsJson(byte[] data) {
        for (byte each : data) {
            if (!isSpace(each)) {
                return each == '{' || each == '[';
            }
        }
        return false;
    }

    static boolean isJsonSign(int letter) {
        return "{}[]:,".indexOf(letter) >= 0;
    }

    /** Without the spaces beside JSON's signs, which the console's indents change, and with its Unicode escapes decoded. */
    static byte[] compactJson(byte[] json) {
        ByteArrayOutputStream compact = new ByteArrayOutputStream(json.length);
        for (int i = 0; i < json.length; ) {
            int end = i;
            if (isSpace(json[i])) {
                while (end < json.length && isSpace(json[end])) {
                    end++;
                }
                if ((i == 0 || !isJsonSign(json[i - 1])) && (end == json.length || !isJsonSign(json[end]))) {
                    compact.write(json, i, end - i);
                }
            } else if (escaped(json, i) >= 0) {
                StringBuilder letters = new StringBuilder(); // one character can take two escapes
                for (; escaped(json, end) >= 0; end += 6) {
                    letters.append((char) escaped(json, end));
                }
                compact.writeBytes(letters.toString().getBytes(UTF_8));
            } else {
                end = Math.min(json.length, i + (json[i] == '\\' ? 2 : 1));
                compact.write(json, i, end - i);
            }
            i = end;
        }
        return compact.toByteArray();
    }

    private static int escaped(byte[] json, int at) {
        return at + 1 < json.length && json[at] == '\\' && json[at + 1] == 'u' ? hex(json, at + 2, 4) : -1;
    }

    /** -1 unless that many hexadecimal digits stand there. */
    private static int hex(byte[] bytes, int at, int digits) {
        for (int i = at; i < at + digits; i++) {
            if (i >= bytes.length || !HexFormat.isHexDigit(bytes[i])) {
                return -1;
            }
        }
        return HexFormat.fromHexDigits(new String(bytes, at, digits, US_ASCII));
    }

    private static boolean isSpace(byte letter) {
        return letter == ' ' || letter == '\n' || letter == '\r' || letter == '\t';
    }
}
