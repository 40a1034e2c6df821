package io.arkeeper.cli.local;

import io.arkeeper.core.ControlToken;
import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Where an ensemble's files are on this machine.
 *
 * <pre>
 * instance.json            the supervisor, and the state of the members
 * manifest.yaml            what Helm rendered
 * values.json              the values it was rendered from
 * hosts                    the members' DNS
 * record.json              the leader's record of the ensemble, which Kubernetes keeps in an object
 * client/                  certificate, key and CA for clients, and the passwords of users
 * adopted/                 the old servers, and the values that `adopt` chose
 * logs/POD.log             each member's output
 * pods/POD/VOLUME          ConfigMaps and empty directories, new with each pod
 * volumes/CLAIM-POD        data, which `down` keeps
 * </pre>
 */
public record InstanceDirectory(Path root) {

    public Path instanceFile() {
        return root.resolve("instance.json");
    }

    public Path lock() {
        return root.resolve("lock");
    }

    public Path manifest() {
        return root.resolve("manifest.yaml");
    }

    public Path values() {
        return root.resolve("values.json");
    }

    public Path hosts() {
        return root.resolve("hosts");
    }

    /** It is outside all volumes, so that it shows when a volume is older than the ensemble's last writes. */
    public Path ensembleRecord() {
        return root.resolve("record.json");
    }

    public ClientCredentials client() {
        return new ClientCredentials(root.resolve("client"));
    }

    public AdoptedFiles adopted() {
        return new AdoptedFiles(root.resolve("adopted"));
    }

    public Path supervisorLog() {
        return root.resolve("logs").resolve("supervisor.log");
    }

    public Path log(String pod) {
        return root.resolve("logs").resolve(pod + ".log");
    }

    public Path podVolume(String pod, String volume) {
        return root.resolve("pods").resolve(pod).resolve(volume);
    }

    /** The file of {@code auth.controlToken}, in the volume that the chart mounts at {@code /tmp}. */
    Path controlToken(String pod) {
        return podVolume(pod, "tmp").resolve(Path.of(ControlToken.FILE_IN_POD).getFileName());
    }

    /** Creates the folder, or closes an existing one to other users: it has all data, and keys. */
    public void makePrivate() throws IOException {
        Files.setPosixFilePermissions(Files.createDirectories(root), PosixFilePermissions.fromString("rwx------"));
    }

    /** The volume of a claim, named as Kubernetes names the claim itself. */
    Path claim(String template, String pod) {
        return root.resolve("volumes").resolve(template + "-" + pod);
    }

    /** Deletes everything, data included. */
    public void delete() throws IOException {
        Directories.delete(root);
    }

    /** The same except for a folder below the root. */
    public void deleteAllBut(Path kept) throws IOException {
        for (Path inner = kept; !inner.equals(root); inner = inner.getParent()) {
            for (Path entry : Directories.list(inner.getParent())) {
                if (!entry.equals(inner)) {
                    Directories.delete(entry);
                }
            }
        }
    }
}
