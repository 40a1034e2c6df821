package io.arkeeper.cli.console;

import com.sun.net.httpserver.HttpExchange;
import io.arkeeper.cli.operation.Listener;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import tools.jackson.jr.ob.JSON;

/**
 * The answer to a request for data, one JSON object to a line: any number with {@code progress}, {@code warning} or {@code part}, then
 * one with {@code result} or {@code error}. A line that the browser no longer takes ends the operation.
 */
final class JsonLines implements Listener {
    private final HttpExchange exchange;
    private boolean hasBegun;

    JsonLines(HttpExchange exchange) {
        this.exchange = exchange;
    }

    void result(Object result) {
        send("result", result);
    }

    void error(Refusal refusal) {
        send(refusal.status(), Map.of("error", refusal.getMessage(), "exitCode", refusal.exitCode()));
    }

    /** How many znodes a walk has seen. */
    void visited(long znodes) {
        send("progress", znodes);
    }

    /** Sends a file in parts of Base64. It is whole only if a result follows. */
    OutputStream parts() {
        return new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] part, int from, int length) {
                send("part", Base64.getEncoder().encodeToString(Arrays.copyOfRange(part, from, from + length)));
            }
        };
    }

    @Override
    public void step(String sentence) {
        send("progress", sentence);
    }

    @Override
    public void warning(String sentence) {
        send("warning", sentence);
    }

    @Override
    public void note(String text) {
        step(text);
    }

    @Override
    public void progress(List<String> lines) {
        step(String.join("; ", lines));
    }

    /** The page asks before it sends a change, and nothing else that it starts has a consequence. */
    @Override
    public boolean agrees(String consequence) {
        return false;
    }

    @Override
    public String ask(String question) {
        return "";
    }

    private void send(String kind, Object content) {
        send(200, Map.of(kind, content));
    }

    private synchronized void send(int status, Map<String, Object> line) {
        try {
            if (!hasBegun) {
                hasBegun = true;
                exchange.getResponseHeaders().set("Content-Type", "application/x-ndjson; charset=utf-8");
                exchange.sendResponseHeaders(status, 0);
            }
            OutputStream out = exchange.getResponseBody();
            out.write(JSON.std.asBytes(line));
            out.write('\n');
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
