package io.arkeeper.cli.console;

import io.arkeeper.cli.console.RenewedEnsemble.Operations;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.backup.BackupSource;
import io.arkeeper.cli.operation.backup.BackupTasks;
import io.arkeeper.cli.operation.data.WriteResult;
import io.arkeeper.cli.operation.data.Znodes;
import io.arkeeper.cli.operation.history.History;
import io.arkeeper.cli.operation.history.UndoCommand;
import io.arkeeper.cli.operation.top.Top;
import io.arkeeper.cli.operation.top.TopReport;
import io.arkeeper.cli.operation.transfer.Transfer;
import io.arkeeper.core.Printable;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.history.RestorePoint;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.transfer.Exported;
import io.arkeeper.core.transfer.ImportPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The requests for data: each calls one operation, and answers with its record. */
record Api(ConsoleServer.Settings settings, RenewedEnsemble renewed, Listener listener) {
    private static final int CHANGES = 100; // on one page

    Map<String, Object> answer(Request request, JsonLines progress) throws IOException, InterruptedException {
        return switch (request.method()) {
            case "GET" ->
                renewed.use(operations -> read(operations, request, progress)).toMap();
            case "POST" -> {
                if (!settings.writable()) {
                    throw new Refusal(403, "this console is read-only; start it with --write to change znodes");
                }
                if (request.path().equals("/api/import")) {
                    yield importFile(request, progress).toMap();
                }
                Tree body = request.body();
                yield renewed.use(operations -> change(operations.znodes(), request.path(), body))
                        .toMap();
            }
            default -> throw new Refusal(405, "the console takes only GET and POST");
        };
    }

    private JsonObject read(Operations operations, Request request, JsonLines progress)
            throws IOException, InterruptedException {
        Ensemble ensemble = operations.ensemble();
        Znodes znodes = operations.znodes();
        return switch (request.path()) {
            case "/api/console" ->
                new FieldWriter()
                        .put("name", ensemble.name().text())
                        .put("place", ensemble.place())
                        .put("writable", settings.writable())
                        .put("maxFileBytes", Exported.MAX_FILE_BYTES)
                        .put("command", settings.command())
                        .put("options", ensemble.options());
            case "/api/status" -> status(ensemble);
            case "/api/findings" -> operations.doctor().diagnose();
            case "/api/series" -> operations.top().series();
            case "/api/top" -> top(operations.top(), request);
            case "/api/children" -> znodes.children(children(request));
            case "/api/sessions" ->
                operations.top().clientsOf(List.of(request.text("ids").split(",")));
            case "/api/ephemerals" -> znodes.ephemerals(request.text("session"));
            case "/api/znode" -> znode(znodes, request.text("path"));
            case "/api/search" ->
                znodes.search(request.text("path"), request.text("text"), request.isSet("inData"), progress::visited);
            case "/api/sizes" -> znodes.sizes(request.text("path"), progress::visited);
            case "/api/deletion" -> znodes.deletionOf(request.text("path"));
            case "/api/history" -> changes(history(ensemble, progress), request);
            case "/api/effects" -> furtherEffects(history(ensemble, progress), request);
            case "/api/difference" ->
                history(ensemble, progress)
                        .inTimeline(Math.toIntExact(request.number("timeline")))
                        .difference(request.text("path"), request.text("from"), request.text("to"));
            case "/api/export" -> new Transfer(ensemble, progress).export(request.text("path"), progress.parts());
            case "/api/backup" -> tasks(ensemble, progress).list(false);
            default -> throw unknown();
        };
    }

    private static JsonObject furtherEffects(History history, Request request) {
        RestorePoint undo = new RestorePoint(
                request.text("path"), Math.toIntExact(request.number("timeline")), request.zxid("from"));
        return history.furtherEffects(undo, request.zxid("to"), CHANGES);
    }

    private static DataRequest.Children children(Request request) {
        return Tree.of(
                        "the request",
                        new FieldWriter()
                                .put("path", request.text("path"))
                                .put("after", request.optional("after"))
                                .put("filter", request.optional("filter"))
                                .put("order", request.optional("order"))
                                .put("descending", request.isSet("descending"))
                                .toMap())
                .as(DataRequest.Children.class);
    }

    /** {@code recent} only saves time: if the backup is younger, or lacks the path since then, all of it is read. */
    private static JsonObject changes(History history, Request request) throws IOException, InterruptedException {
        String path = request.text("path");
        Optional<String> to = request.optional("to");
        if (request.optional("recent").isPresent()) {
            try {
                return history.changes(path, request.isSet("below"), request.optional("recent"), to, CHANGES);
            } catch (RuntimeException e) {
                if (Refusal.of(e).status() != 400) {
                    throw e;
                }
            }
        }
        return history.changes(path, request.isSet("below"), request.optional("from"), to, CHANGES);
    }

    private JsonObject status(Ensemble ensemble) {
        StatusReport status = ensemble.status();
        if (status.quorum().filter(quorum -> !quorum.unheard().pods().isEmpty()).isPresent()) {
            renewed.expire(ensemble); // its port-forwards may have ended
        }
        return status;
    }

    private History history(Ensemble ensemble, Listener progress) {
        return new History(tasks(ensemble, progress), UndoCommand.of(settings.command(), ensemble), Optional.empty());
    }

    private static BackupTasks tasks(Ensemble ensemble, Listener progress) {
        return BackupTasks.in(ensemble, new BackupSource(Optional.empty(), Optional.empty(), List.of()), progress);
    }

    private static TopReport top(Top top, Request request) {
        return request.optional("last").isPresent()
                ? top.read(Duration.ofSeconds(request.number("last")))
                : top.read(Instant.ofEpochSecond(request.number("from")), Instant.ofEpochSecond(request.number("to")));
    }

    /** The page leads from a path that has no znode to its history. */
    private static JsonObject znode(Znodes znodes, String path) {
        try {
            return znodes.znode(path);
        } catch (CommandFailure e) {
            if (e.exitCode() != ExitCode.BAD_INPUT) {
                throw e;
            }
            return new FieldWriter().put("exists", false);
        }
    }

    private JsonObject change(Znodes znodes, String route, Tree body) {
        String path = body.requiredText("path");
        return switch (route) {
            case "/api/write" -> write(znodes, path, body);
            case "/api/acl" ->
                told(
                        "set the ACL of",
                        path,
                        znodes.setAcl(
                                path,
                                body.trees("acl").stream()
                                        .map(grant -> grant.as(DataRequest.NewGrant.class))
                                        .toList(),
                                body.required("version", Tree::integer),
                                body.required("czxid", Tree::zxid)));
            case "/api/create" -> told("created", path, znodes.create(path, data(body)));
            case "/api/delete" -> told("deleted", path, znodes.delete(path, body.requiredText("fingerprint")));
            default -> throw unknown();
        };
    }

    /** Without a fingerprint it only shows the changes. */
    private JsonObject importFile(Request request, Listener progress) throws IOException, InterruptedException {
        Path file = Files.createTempFile("arkeeper-import", null); // only its owner can read it
        try {
            request.saveBody(file, Exported.MAX_FILE_BYTES);
            return renewed.use(operations -> {
                Optional<String> target = request.optional("target");
                if (request.optional("fingerprint").isEmpty()) {
                    return new Transfer(operations.ensemble(), progress).preview(file, target, CHANGES);
                }
                // Progress for a page that was closed would end the import halfway.
                ImportPlan done =
                        new Transfer(operations.ensemble(), listener).apply(file, target, request.text("fingerprint"));
                return told("imported", done.target(), done);
            });
        } finally {
            Files.delete(file);
        }
    }

    private JsonObject write(Znodes znodes, String path, Tree body) {
        int version = body.required("version", Tree::integer);
        long czxid = body.required("czxid", Tree::zxid);
        WriteResult result = znodes.write(path, data(body), version, Optional.of(czxid));
        return result instanceof WriteResult.Written ? told("wrote", path, result) : result;
    }

    private JsonObject told(String verb, String path, JsonObject result) {
        listener.step(verb + " " + Printable.of(path));
        return result;
    }

    private static byte[] data(Tree body) {
        String text = body.requiredText("data");
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "data is not Base64");
        }
    }

    private static Refusal unknown() {
        return new Refusal(404, "the console knows no such request");
    }
}
