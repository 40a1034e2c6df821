package io.arkeeper.member.storage;

import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.LogContent;
import io.arkeeper.core.database.LogPart;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.database.ZxidRun;
import io.arkeeper.core.history.Position;
import io.arkeeper.member.storage.DatabaseFiles.Named;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Reads one transaction log from beginning to end, and sums it up as runs of transactions and findings. */
final class LogReader {

    static final int MAGIC = 0x5a4b4c47; // "ZKLG"

    private final Named log;
    private final List<LogPart> parts = new ArrayList<>();

    // the run that is being read
    private long offset;
    private long first;
    private long count;
    private Position last = new Position(0, Instant.EPOCH);

    private LogReader(Named log) {
        this.log = log;
    }

    /**
     * @param isLast whether no later log exists; only the last one may be without a header
     * @throws FileSystemException if the file is gone, or may not be read
     */
    static LogContent read(Named log, boolean isLast, FileBytes.Opener files) throws FileSystemException {
        LogReader reader = new LogReader(log);
        try (FileBytes file = files.open(log.file())) {
            reader.read(file, isLast);
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            reader.endAt(0, e);
        }
        return new LogContent(log.name(), log.zxid(), reader.partsWithCounts());
    }

    private void read(FileBytes file, boolean isLast) throws IOException {
        LogBytes header = new LogBytes(file);
        boolean isShort = header.size() < LogRecords.HEADER_BYTES;
        int magic = isShort ? 0 : header.intAt(0);
        if (magic == LostLogs.MAGIC) {
            parts.add(Finding.damage(log.name(), 0, LostLogs.FINDING));
            return;
        }
        LogRecords records = new LogRecords(file, LogRecords.HEADER_BYTES);
        try {
            readRecords(records);
        } catch (IOException e) {
            endAt(records.offset(), e);
        }
        if (parts.stream().filter(ZxidRun.class::isInstance).findFirst().orElse(null) instanceof ZxidRun run
                && run.first() < log.zxid()) {
            String what = "it begins with %s, so it is a copy under another name; move it out of the folder"
                    .formatted(Zxid.text(run.first()));
            parts.addFirst(new Finding(log.name(), 0, what, Finding.Kind.STRAY_FILE));
        } else if (magic == 0 && isLast && parts.stream().allMatch(LogReader::isRemark)) {
            parts.clear();
            add(0, "it is empty: its first write was cut short", Finding.Kind.REMARK);
        } else if (magic != MAGIC) {
            parts.addFirst(
                    Finding.damage(log.name(), 0, isShort ? "its header is cut short" : "it does not start with ZKLG"));
        }
    }

    private static boolean isRemark(LogPart part) {
        return part instanceof Finding finding && !finding.isDamage();
    }

    private void readRecords(LogRecords records) throws IOException {
        while (true) {
            switch (records.step()) {
                case LogRecords.Place.RECORD -> extendRun(records);
                case LogRecords.Damage(String what) -> add(records.offset(), what, Finding.Kind.DAMAGE);
                case LogRecords.Place.TORN_TAIL ->
                    add(records.offset(), "the last record was cut short and never acknowledged", Finding.Kind.REMARK);
                case LogRecords.Place.END -> {
                    endRun();
                    return;
                }
            }
        }
    }

    private void extendRun(LogRecords record) {
        if (record.zxid() != last.zxid() + 1 && record.zxid() != last.zxid()) {
            endRun();
        }
        if (count == 0) {
            offset = record.offset();
            first = record.zxid();
        }
        count++;
        last = record.position();
    }

    private void endRun() {
        if (count > 0) {
            parts.add(new ZxidRun(offset, first, last.zxid(), count, last.time()));
            count = 0;
        }
    }

    private void add(long at, String what, Finding.Kind kind) {
        endRun();
        parts.add(new Finding(log.name(), at, what, kind));
    }

    private void endAt(long at, IOException error) {
        endRun();
        parts.add(Finding.readError(log.name(), at, error.getMessage()));
    }

    /** Each damaged record says what is behind it. */
    private List<LogPart> partsWithCounts() {
        List<LogPart> counted = new ArrayList<>();
        long behind = 0;
        for (LogPart part : parts.reversed()) {
            behind += part instanceof ZxidRun run ? run.count() : 0;
            counted.add(
                    part instanceof Finding finding && finding.kind() == Finding.Kind.DAMAGE && finding.offset() > 0
                            ? Finding.damage(
                                    finding.file(), finding.offset(), finding.what() + ", and " + inWords(behind))
                            : part);
        }
        return counted.reversed();
    }

    private static String inWords(long behind) {
        return behind == 0
                ? "nothing behind it can be read"
                : "%d sound %s behind it".formatted(behind, behind == 1 ? "record is" : "records are");
    }
}
