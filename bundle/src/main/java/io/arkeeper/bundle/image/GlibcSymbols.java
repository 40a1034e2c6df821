package io.arkeeper.bundle.image;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.arkeeper.bundle.BundleFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The versions of glibc that a 64-bit ELF file asks for. A version is its second number: 17 for glibc 2.17.
 *
 * <p>The offsets are those of {@code elf.h}: Elf64_Ehdr, Elf64_Shdr, Elf64_Sym, Elf64_Verneed and Elf64_Vernaux.
 */
final class GlibcSymbols {
    static final int OLDEST = 17;

    /** glibc 2.32 and 2.34 moved these from libpthread and libdl, which each JVM has loaded, and gave them new versions. */
    private static final Set<String> MOVED = Set.of(
            "dlerror",
            "dlopen",
            "dlsym",
            "pthread_attr_getstack",
            "pthread_attr_getstacksize",
            "pthread_create",
            "pthread_getattr_np",
            "pthread_key_create",
            "pthread_setspecific",
            "pthread_sigmask");
    /** Older versions have it under another name. Go calls it only in {@code net.LookupCNAME}, which Helm does not use. */
    private static final String UNUSED = "res_search";

    private static final Pattern VERSION = Pattern.compile("GLIBC_2[.]([0-9]+).*");
    private static final int MAGIC = 0x464c457f;
    private static final int SHT_DYNSYM = 11;
    private static final int SHT_GNU_VERNEED = 0x6ffffffe;
    private static final int SHT_GNU_VERSYM = 0x6fffffff;
    private static final int SYMBOL_BYTES = 24;
    private static final short ANY_VERSION = 1;
    private static final byte WEAK_FUNCTION = 0x22;

    private final Path file;
    private final ByteBuffer bytes;

    private record Section(int type, int offset, int size, int link, int info) {}

    /** One version that is asked of a library; {@code library} and {@code offset} are positions in the file. */
    private record Need(int library, int offset, short index, int version) {}

    private GlibcSymbols(Path file, ByteBuffer bytes) {
        this.file = file;
        this.bytes = bytes.order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.limit() < 64 || bytes.getInt(0) != MAGIC) {
            throw unusable("it is no ELF file");
        }
    }

    /** The oldest glibc that loads the file. */
    static int needed(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, READ)) {
            return new GlibcSymbols(file, channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()))
                    .needs().stream().mapToInt(Need::version).max().orElse(0);
        }
    }

    /**
     * Changes a library so that a JVM loads it with glibc {@link #OLDEST}. A newer glibc gives it the same functions as
     * before.
     *
     * @throws BundleFailure if it needs a function that is not known to exist there
     */
    static void lower(Path library) throws IOException {
        try (FileChannel channel = FileChannel.open(library, READ, WRITE)) {
            MappedByteBuffer bytes = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size());
            new GlibcSymbols(library, bytes).lower();
            bytes.force();
        }
    }

    private void lower() {
        List<Need> needs = needs();
        Set<Short> tooNew = needs.stream()
                .filter(need -> need.version() > OLDEST)
                .map(Need::index)
                .collect(Collectors.toSet());
        Section symbols = section(SHT_DYNSYM);
        int versions = section(SHT_GNU_VERSYM).offset();
        for (int i = 0; i < symbols.size() / SYMBOL_BYTES; i++) {
            if (tooNew.contains(bytes.getShort(versions + 2 * i))) {
                int symbol = symbols.offset() + i * SYMBOL_BYTES;
                String name = text(symbols, bytes.getInt(symbol));
                if (name.equals(UNUSED)) {
                    bytes.put(symbol + 4, WEAK_FUNCTION);
                } else if (!MOVED.contains(name)) {
                    throw unusable("it needs %s of a glibc newer than 2.%d".formatted(name, OLDEST));
                }
                bytes.putShort(versions + 2 * i, ANY_VERSION);
            }
        }
        needs.stream()
                .filter(need -> !tooNew.contains(need.index()))
                .collect(Collectors.groupingBy(Need::library))
                .forEach(this::chain);
        if (needs().stream().anyMatch(need -> need.version() > OLDEST)) {
            throw unusable("it needs a library that glibc 2.%d does not have".formatted(OLDEST));
        }
    }

    /** Makes these the only versions that are asked of a library. */
    private void chain(int library, List<Need> kept) {
        bytes.putShort(library + 2, (short) kept.size());
        bytes.putInt(library + 8, kept.getFirst().offset() - library);
        for (int i = 0; i < kept.size(); i++) {
            int offset = kept.get(i).offset();
            bytes.putInt(offset + 12, i + 1 < kept.size() ? kept.get(i + 1).offset() - offset : 0);
        }
    }

    private List<Need> needs() {
        Section section = section(SHT_GNU_VERNEED);
        List<Need> needs = new ArrayList<>();
        int library = section.offset();
        for (int i = 0; i < section.info(); i++) {
            int offset = library + bytes.getInt(library + 8);
            for (int left = bytes.getShort(library + 2); left > 0; left--) {
                Matcher version = VERSION.matcher(text(section, bytes.getInt(offset + 8)));
                needs.add(new Need(
                        library,
                        offset,
                        bytes.getShort(offset + 6),
                        version.matches() ? Integer.parseInt(version.group(1)) : 0));
                offset += bytes.getInt(offset + 12);
            }
            library += bytes.getInt(library + 12);
        }
        return needs;
    }

    private Section section(int type) {
        for (int i = 0; i < bytes.getShort(0x3c); i++) {
            if (sectionAt(i).type() == type) {
                return sectionAt(i);
            }
        }
        throw unusable("it is not linked with glibc");
    }

    private Section sectionAt(int index) {
        int header = Math.toIntExact(bytes.getLong(0x28)) + index * bytes.getShort(0x3a);
        return new Section(
                bytes.getInt(header + 4),
                Math.toIntExact(bytes.getLong(header + 24)),
                Math.toIntExact(bytes.getLong(header + 32)),
                bytes.getInt(header + 40),
                bytes.getInt(header + 44));
    }

    private String text(Section user, int offset) {
        StringBuilder text = new StringBuilder();
        for (int at = sectionAt(user.link()).offset() + offset; bytes.get(at) != 0; at++) {
            text.append((char) bytes.get(at));
        }
        return text.toString();
    }

    private BundleFailure unusable(String why) {
        return BundleFailure.environment("%s cannot be a part of the command: %s".formatted(file.getFileName(), why));
    }
}
