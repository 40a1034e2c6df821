package io.arkeeper.member.container;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The mount points of a container's volumes.
 *
 * @param chosen without the anonymous volumes at the paths that this image or Confluent's declares
 * @param forData those of the chosen ones at which some image keeps ZooKeeper's data
 * @param forNewData those of them that are certainly the user's: a runtime that hides the sources seems to have a chosen
 *     volume at each path that this image declares
 */
record Mounts(List<Path> all, List<Path> chosen, List<Path> forData, List<Path> forNewData) {

    private static final Pattern SYSTEM = Pattern.compile("/|/(proc|sys|dev)(/.*)?");
    private static final List<String> DECLARED = List.of("/data", "/datalog", "/var/lib/zookeeper");
    private static final List<String> OF_CONFLUENT = List.of("/var/lib/zookeeper/data", "/var/lib/zookeeper/log");

    /** The source of an anonymous volume has a random name: as Docker makes it, then as containerd and CRI-O do. */
    private static final Pattern ANONYMOUS = Pattern.compile(".*/([0-9a-f]{64}/_data|(volumes|mounts)/[0-9a-f]{64})");

    private static final Pattern FOR_DATA = Pattern.compile(
            "/bitnami|/(bitnami|data|tmp|var|var/lib)/zookeeper|/var/lib/zookeeper/log|(.*zookeeper[^/]*)?/data(log)?");

    /**
     * The fourth field of each line is the source, and the fifth the mount point, with a blank as {@code \040}; see
     * proc_pid_mountinfo(5).
     *
     * @param root of the container's file system
     */
    static Mounts parse(String mountInfo, Path root) {
        List<Path> all = new ArrayList<>();
        List<Path> chosen = new ArrayList<>();
        List<Path> forData = new ArrayList<>();
        List<Path> inMemory = new ArrayList<>();
        for (String line : mountInfo.lines().toList()) {
            String[] fields = line.split(" ", -1);
            String point = fields[4].replace("\\040", " ");
            if (SYSTEM.matcher(point).matches()) {
                continue;
            }
            Path path = root.resolve(point.substring(1));
            all.add(path);
            if (DECLARED.contains(point) && line.contains(" - tmpfs ")) {
                inMemory.add(path);
            }
            if (!(DECLARED.contains(point) || OF_CONFLUENT.contains(point))
                    || !ANONYMOUS.matcher(fields[3]).matches()) {
                chosen.add(path);
                if (FOR_DATA.matcher(point).matches()) {
                    forData.add(path);
                }
            }
        }
        if (!inMemory.containsAll(forData)) { // Podman can mount a tmpfs for each declared volume
            chosen.removeAll(inMemory);
            forData.removeAll(inMemory);
        }
        List<Path> declared =
                DECLARED.stream().map(point -> root.resolve(point.substring(1))).toList();
        List<Path> forNewData = new ArrayList<>(forData);
        if (forData.containsAll(declared)) {
            forNewData.removeAll(declared);
        }
        return new Mounts(List.copyOf(all), List.copyOf(chosen), List.copyOf(forData), List.copyOf(forNewData));
    }
}
