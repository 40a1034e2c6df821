package io.arkeeper.bundle.load;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.archive.BundleWriter;
import io.arkeeper.bundle.oci.Platform;
import io.arkeeper.bundle.relocation.PushableFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Loads the image into a container runtime, or copies it to the directory from which a runtime imports it.
 *
 * @param platform the platform of this machine
 */
public record Loader(Machine machine, Platform platform, BundleWriter.Space space) {

    private static final String NAMESPACE = "k8s.io"; // the one that Kubernetes uses

    /** Marks the image as pinned, so that the kubelet keeps it when it removes unused images from a full disk. */
    private static final String PINNED = "io.cri-containerd.pinned=pinned";

    /**
     * The target; absent values are detected or use the defaults.
     *
     * @param address containerd's socket
     * @param folder where k3s or RKE2 import images from
     */
    public record LoadOptions(Optional<LoadTarget> into, Optional<Path> address, Optional<Path> folder) {}

    /** Finds the runtime of this machine. If there are several, the user must say which one Kubernetes uses. */
    public LoadTarget detect() {
        List<LoadTarget> here = Arrays.stream(LoadTarget.values())
                .filter(target -> target.isHere(machine))
                .toList();
        // podman has no daemon that would show that it is in use, so any other runtime is preferred
        List<LoadTarget> likely = here.size() > 1
                ? here.stream().filter(target -> target != LoadTarget.PODMAN).toList()
                : here;
        return switch (likely.size()) {
            case 0 ->
                throw BundleFailure.environment(
                        "found no container runtime, expected one of %s; run this command on a node as root, or name the runtime with --into"
                                .formatted(list(List.of(LoadTarget.values()))));
            case 1 -> likely.getFirst();
            default ->
                throw BundleFailure.badInput(
                        "found several container runtimes: %s; name the one that Kubernetes uses with --into"
                                .formatted(list(likely)));
        };
    }

    private static String list(List<LoadTarget> targets) {
        return targets.stream().map(LoadTarget::toString).collect(Collectors.joining(", "));
    }

    public Loaded load(PushableFile file, LoadOptions options) throws IOException, InterruptedException {
        String place = file.layout().file().toString();
        ImageTar image = ImageTar.of(place, file.content(), file.layout(), platform);
        LoadTarget target = options.into().isPresent() ? options.into().get() : detect();
        return target.imageFolder().isPresent()
                ? copy(target, options.folder().orElse(target.imageFolder().get()), image)
                : run(target, options.address(), image);
    }

    private Loaded copy(LoadTarget target, Path folder, ImageTar image) throws IOException {
        String fileName =
                image.name().repository().replace('/', '-') + "-" + image.name().tag() + ".tar";
        Path copied = folder.resolve(fileName);
        try {
            Files.createDirectories(folder);
            BundleWriter.requireRoom(space, copied.toString(), folder, image.size());
            image.writeTo(copied);
        } catch (IOException e) {
            throw BundleFailure.storage(
                    "%s cannot be written (%s); run this command as root on the node, or give the directory with --images-dir"
                            .formatted(copied, reason(e)),
                    e);
        }
        return new Loaded(
                target,
                List.of("wrote %s".formatted(copied)),
                "%s imports it at the next start of its service".formatted(target));
    }

    private static String reason(IOException e) {
        return switch (e) {
            case NoSuchFileException missing -> "no such directory";
            case FileSystemException file when file.getReason() != null -> file.getReason();
            case FileSystemException file -> file.getClass().getSimpleName();
            default -> e.getMessage();
        };
    }

    private Loaded run(LoadTarget target, Optional<Path> address, ImageTar image)
            throws IOException, InterruptedException {
        List<String> load = load(target, address);
        List<String> look = look(target, address, image);
        List<String> did = new ArrayList<>(List.of("ran %s < image".formatted(String.join(" ", load))));
        require(target, load, machine.run(load, image::writeTo));
        if (target == LoadTarget.CONTAINERD) {
            List<String> pin = ctr(address, "images", "label", image.name().full(), PINNED);
            require(target, pin, machine.run(pin, Machine.Input.NOTHING));
            did.add("ran " + String.join(" ", pin));
        }
        Machine.Ended found = machine.run(look, Machine.Input.NOTHING);
        require(target, look, found);
        boolean isThere = target != LoadTarget.CONTAINERD
                || found.output().contains(image.root().digest().toString());
        if (!isThere) {
            throw BundleFailure.notVerified(
                    "%s accepted the image but has another one under %s than %s; remove that one and load again"
                            .formatted(target, image.name().full(), image.root().digest()));
        }
        did.add("ran " + String.join(" ", look));
        return new Loaded(
                target,
                did,
                "every node needs the image: load it on each node, or push it to a registry" + unpinned(target, image));
    }

    /** A hint for runtimes where no command prevents the kubelet from removing the image. */
    private static String unpinned(LoadTarget target, ImageTar image) {
        return switch (target) {
            case DOCKER ->
                "; Docker cannot pin images, so the kubelet may remove it from a node with a full disk; load it again then";
            case PODMAN ->
                "; for CRI-O, add %s to pinned_images in its configuration, or the kubelet may remove it when the disk is full"
                        .formatted(image.name().full());
            case CONTAINERD, K3S, RKE2 -> "";
        };
    }

    private static List<String> load(LoadTarget target, Optional<Path> address) {
        return switch (target) {
            case CONTAINERD -> ctr(address, "images", "import", "-");
            case DOCKER -> List.of("docker", "load");
            case PODMAN -> List.of("podman", "load");
            case K3S, RKE2 -> throw new IllegalArgumentException(target + " takes a file");
        };
    }

    /** The command that checks for the image; it fails if the image is missing. */
    private static List<String> look(LoadTarget target, Optional<Path> address, ImageTar image) {
        String name = image.name().full();
        return switch (target) {
            case CONTAINERD -> ctr(address, "images", "list", "name==" + name);
            case DOCKER ->
                List.of(
                        "docker",
                        "image",
                        "inspect",
                        "--format",
                        "{{.Id}}",
                        image.name().familiar());
            case PODMAN -> List.of("podman", "image", "inspect", "--format", "{{.Id}}", name);
            case K3S, RKE2 -> throw new IllegalArgumentException(target + " takes a file");
        };
    }

    private static List<String> ctr(Optional<Path> address, String... arguments) {
        List<String> command = new ArrayList<>(List.of("ctr"));
        address.ifPresent(socket -> command.addAll(List.of("--address", socket.toString())));
        command.addAll(List.of("--namespace", NAMESPACE));
        command.addAll(List.of(arguments));
        return command;
    }

    private static void require(LoadTarget target, List<String> command, Machine.Ended ended) {
        if (ended.exitCode() != 0) {
            throw BundleFailure.environment(
                    "'%s' failed with exit code %d (%s); check that %s runs and that this user may use it"
                            .formatted(String.join(" ", command), ended.exitCode(), ended.lastLine(), target));
        }
    }
}
