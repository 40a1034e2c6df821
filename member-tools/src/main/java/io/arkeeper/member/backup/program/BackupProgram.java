package io.arkeeper.member.backup.program;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.io.FittedHeap;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.DamagedBackup;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out one request, see {@link ProgramLine}. */
public final class BackupProgram {

    private BackupProgram() {}

    public static void main(String[] arguments) throws InterruptedException {
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME))
                .setLevel(ch.qos.logback.classic.Level.OFF);
        System.setProperty("jute.maxbuffer", Integer.toString(1 << 28)); // whatever the members allowed
        System.setProperty("zookeeper.extendedTypesEnabled", "true"); // otherwise TTL nodes look ephemeral
        run(System.in, System.out);
        System.exit(0);
    }

    static void run(InputStream in, OutputStream out) throws InterruptedException {
        Dialogue dialogue = new Dialogue(in, out);
        try {
            ProgramRequest request =
                    new ProgramRequest(JSON.std.mapFrom(dialogue.receive().text()));
            dialogue.send(ProgramLine.Kind.RESULT, JSON.std.asString(carryOut(request, dialogue)));
        } catch (InvalidSetting e) {
            dialogue.send(ProgramLine.Kind.REFUSED, e.getMessage());
        } catch (DamagedBackup | ExportReader.Damaged e) {
            dialogue.send(ProgramLine.Kind.DAMAGED, e.getMessage());
        } catch (IOException e) {
            dialogue.send(ProgramLine.Kind.FAILED, String.valueOf(e.getMessage()));
        } catch (OutOfMemoryError e) {
            dialogue.send(
                    ProgramLine.Kind.FAILED,
                    "the backup does not fit into the %s of heap that a replay gets beside the member; %s"
                            .formatted(
                                    new DataSize(Runtime.getRuntime().maxMemory()),
                                    FittedHeap.advice()
                                            .orElse(
                                                    "set heap as large as the data need, and give the pod memory for twice that")));
        } catch (RuntimeException e) {
            dialogue.send(
                    ProgramLine.Kind.FAILED,
                    "this is a bug in Arkeeper; please report it: %s at %s"
                            .formatted(e, Arrays.toString(e.getStackTrace())));
        }
    }

    private static Map<String, Object> carryOut(ProgramRequest request, Dialogue dialogue)
            throws IOException, InterruptedException {
        String task = request.required("task");
        try {
            if (task.equals("export")) {
                return new ExportTask(request, dialogue).run().toMap();
            } else if (task.equals("import")) {
                return new ImportTask(request, dialogue).run().toMap();
            }
        } catch (OutOfMemoryError e) {
            throw new IOException(
                    "the subtree does not fit into the %s of heap that an %s gets beside the member; move it in parts, or give the pod more memory%s"
                            .formatted(
                                    new DataSize(Runtime.getRuntime().maxMemory()),
                                    task,
                                    FittedHeap.advice().map(": "::concat).orElse("")),
                    e);
        }
        Archive archive = request.archive(dialogue);
        return switch (task) {
            case "list" -> new ListTask(archive).run(request);
            case "verify" -> new VerifyTask(archive, dialogue).run(request);
            case "prepare" -> new PrepareTask(archive, dialogue).run(request);
            case "path" -> new PathTask(archive, dialogue).run(request);
            case "changes" -> new HistoryTask(request, archive, dialogue).changes();
            case "effects" -> new HistoryTask(request, archive, dialogue).furtherEffects();
            case "content" -> new HistoryTask(request, archive, dialogue).content();
            case "difference" -> new HistoryTask(request, archive, dialogue).difference();
            default ->
                throw new InvalidSetting("the image does not know the task '%s'; upgrade the release".formatted(task));
        };
    }
}
