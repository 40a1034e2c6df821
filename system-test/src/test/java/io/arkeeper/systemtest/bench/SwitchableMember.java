package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.member.Main;
import io.arkeeper.member.server.internals.Speedup;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.List;

/** A member that reads from its input which parts are switched off: their names on one line. */
public final class SwitchableMember {

    private SwitchableMember() {}

    public static void main(String[] arguments) throws Exception {
        Thread.ofPlatform().daemon().start(() -> new BufferedReader(new InputStreamReader(System.in, UTF_8))
                .lines()
                .forEach(line -> {
                    for (Speedup part : Speedup.values()) {
                        part.on = !List.of(line.split(" ")).contains(part.name());
                    }
                }));
        Main.main(arguments);
    }
}
