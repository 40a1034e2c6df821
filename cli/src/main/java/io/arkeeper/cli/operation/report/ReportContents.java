package io.arkeeper.cli.operation.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.operation.report.ReportResult.Entry;
import io.arkeeper.cli.operation.report.ReportResult.Missing;
import io.arkeeper.cli.text.JsonText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** The files of a report. Everything that is added is masked, and cut to its limit between two lines. */
final class ReportContents {
    static final int MOST_PER_FILE = 1 << 20; // bytes
    static final int MOST_IN_ALL = 64 << 20;
    private static final Pattern MASKS = Pattern.compile(Pattern.quote(Masker.MASK));

    private final Masker masker;
    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<Missing> missing = new ArrayList<>();
    private int room;

    /** @param room for all files, in bytes */
    ReportContents(Masker masker, int room) {
        this.masker = masker;
        this.room = room;
    }

    void text(String name, String text, boolean truncated) {
        add(name, masker.mask(text), 0, truncated);
    }

    void log(String name, LogFilter.Filtered log, boolean truncated) {
        // Secrets are masked line by line, so lines without room need not be searched.
        String newest = new String(lastLines(log.text().getBytes(UTF_8)), UTF_8);
        add(
                name,
                masker.mask(newest),
                log.leftOut(),
                truncated || newest.length() < log.text().length());
    }

    void json(String name, Object tree) {
        add(name, JsonText.indented(masker.maskAll(tree)) + "\n", 0, false);
    }

    void yaml(String name, Object tree) {
        DumpSettings settings = DumpSettings.builder()
                .setDefaultFlowStyle(FlowStyle.BLOCK)
                .setSplitLines(false)
                .build();
        add(name, new Dump(settings).dumpToString(masker.maskAll(tree)), 0, false);
    }

    void missing(Missing part) {
        missing.add(new Missing(masker.mask(part.what()), masker.mask(part.why())));
    }

    private void add(String name, String masked, int linesLeftOut, boolean truncated) {
        byte[] whole = masked.getBytes(UTF_8);
        byte[] kept = lastLines(whole);
        if (kept.length > room) {
            missing(new Missing(name, "the report has reached its size limit"));
            return;
        }
        room -= kept.length;
        files.put(name, kept);
        int masks =
                Math.toIntExact(MASKS.matcher(new String(kept, UTF_8)).results().count());
        entries.add(new Entry(name, kept.length, masks, linesLeftOut, truncated || kept.length < whole.length));
    }

    private static byte[] lastLines(byte[] text) {
        int start = Math.max(0, text.length - MOST_PER_FILE);
        while (start > 0 && start < text.length && text[start - 1] != '\n') {
            start++;
        }
        return Arrays.copyOfRange(text, start, text.length);
    }

    Map<String, byte[]> files() {
        return files;
    }

    List<Entry> entries() {
        return List.copyOf(entries);
    }

    List<Missing> missing() {
        return List.copyOf(missing);
    }
}
