package io.arkeeper.systemtest.kube.operation;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.json.Tree;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.OtherPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * An application's Secret as files, for a process of this machine that stands for its pod.
 *
 * @param hosts a file with the members' names and addresses, which stands for the cluster's DNS
 */
record Binding(Path directory, Path hosts) {

    static Binding mount(Namespace namespace, String secret, Path directory, Path hosts) throws IOException {
        Files.createDirectories(directory);
        Tree object = Tree.of(secret, JSON.std.mapFrom(namespace.kubectl("get", "secret", secret, "-o", "json")));
        for (Map.Entry<String, String> entry : object.textsByKey("data").entrySet()) {
            Files.write(directory.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
        }
        return new Binding(directory, hosts);
    }

    Path file(String key) {
        return directory.resolve(key);
    }

    String get(String key) throws IOException {
        return Files.readString(file(key));
    }

    List<String> javaOptions() throws IOException {
        return List.of(get("java-options")
                .replace("/bindings/zookeeper", directory.toString())
                .split(" "));
    }

    /** The command line of a JVM that has the jars of an application. */
    List<String> java(String application, List<String> options, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                OtherPrograms.require(application + "-java").toString(), "-Xmx256m", "-Djdk.net.hosts.file=" + hosts));
        command.addAll(options);
        command.addAll(List.of(arguments));
        return command;
    }
}
