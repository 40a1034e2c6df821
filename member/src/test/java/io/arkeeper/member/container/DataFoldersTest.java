package io.arkeeper.member.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.arkeeper.core.MemberExit;
import io.arkeeper.member.common.MemberFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice of folders where the runtime adds an anonymous volume for each that the image declares. */
final class DataFoldersTest {

    private static final String ID = "0123456789abcdef".repeat(4);
    private static final List<String> ANONYMOUS = List.of(
            "/var/lib/docker/volumes/" + ID + "/_data",
            "/var/lib/containerd/io.containerd.grpc.v1.cri/containers/" + ID + "/volumes/" + ID,
            "/containers/storage/overlay-containers/" + ID + "/userdata/mounts/" + ID);

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /conf                      |                                   | var/lib/zookeeper/data |         | false
            /var/lib/zookeeper         |                                   | var/lib/zookeeper/data |         | false
            /bitnami                   |                                   | bitnami/zookeeper/data |         | false
            /data                      |                                   | data                   |         | false
            /datalog                   |                                   | datalog                |         | false
            /opt/zookeeper-3.4.13/data |                                   | opt/zookeeper-3.4.13/data |      | false
            /data                      | data/V/snapshot.0                 | data                   |         | false
            /data                      | data/V/snapshot.0 datalog/V/other | data                   |         | false
            /data/zookeeper            |                                   | data/zookeeper         |         | false
            /conf                      | data/V/snapshot.0 datalog/V/other | data                   | datalog | false
            /conf                      | data/V/snapshot.0 datalog/V/log.1 | data                   | datalog | false
            /var/lib/zookeeper         | data/V/snapshot.0 datalog/V/log.1 | data                   | datalog | true
            """)
    void anAnonymousVolumeKeepsItsData_butTakesNoneFromTheUsersVolume(
            String mount, String files, String data, String logs, boolean unused) throws IOException {
        for (String name : files == null ? new String[0] : files.split(" ", -1)) {
            Path file = root.resolve(name.replace("V", "version-2"));
            Files.createDirectories(file.getParent());
            Files.createFile(file);
        }
        for (String anonymous : ANONYMOUS) {
            String mountInfo = Stream.of(mount, "/data", "/datalog", "/var/lib/zookeeper")
                    .distinct()
                    .map(point -> "36 35 98:0 %s %s rw - ext4 /dev/root rw\n"
                            .formatted(point.equals(mount) ? "/var/lib/docker/volumes/zk/_data" : anonymous, point))
                    .collect(Collectors.joining());
            var folders = new DataFolders(root, Mounts.parse(mountInfo, root), Optional.empty(), Optional.empty());

            DataFolders.Choice choice = folders.choose();

            assertThat(choice.data()).isEqualTo(root.resolve(data));
            assertThat(choice.logs()).isEqualTo(root.resolve(logs == null ? data : logs));
            assertThat(folders.unmountedHalf(choice)).isEmpty();
            assertThat(choice.isEmpty()).isEqualTo(files == null);
            assertThat(folders.unusedVolumes(choice))
                    .isEqualTo(unused ? List.of(root.resolve(mount.substring(1))) : List.of());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tmpfs | tmpfs     | named     |                       | var/lib/zookeeper/data | var/lib/zookeeper/data
            named | tmpfs     | tmpfs     |                       | data                   | data
            tmpfs | tmpfs     | anonymous |                       | data                   | datalog
            named | anonymous | anonymous | var/lib/zookeeper/log | data                   | data
            """)
    void newDataGoToTheVolumeThatOutlivesTheContainer(
            String atData, String atDatalog, String atVarLib, String namedLogs, String data, String logs)
            throws IOException {
        String mountInfo = line("/data", atData) + line("/datalog", atDatalog) + line("/var/lib/zookeeper", atVarLib);
        Optional<Path> named = Optional.ofNullable(namedLogs).map(root::resolve);

        var choice = new DataFolders(root, Mounts.parse(mountInfo, root), Optional.empty(), named).choose();

        assertThat(List.of(choice.data(), choice.logs())).containsExactly(root.resolve(data), root.resolve(logs));
    }

    @ParameterizedTest
    @CsvSource({"version-2/log.1", "member.json"})
    void inheritedLogsBesideTheUsersSnapshotsAreUsed_andReported(String file) throws IOException {
        Files.createFile(Files.createDirectories(root.resolve("data/version-2")).resolve("snapshot.0"));
        Files.createFile(
                Files.createDirectories(root.resolve("datalog/version-2")).resolveSibling(file));
        Mounts mounts = Mounts.parse(line("/data", "named") + line("/datalog", "anonymous"), root);
        var folders = new DataFolders(root, mounts, Optional.empty(), Optional.empty());

        assertThat(folders.unmountedHalf(folders.choose())).contains(root.resolve("datalog"));
    }

    /** @param anonymous besides the three that the image declares */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /opt/zookeeper-3.4.13/data |                         |              | opt/zookeeper-3.4.13/data
            /opt/zookeeper-3.4.13/data | | /layer                               | opt/zookeeper-3.4.13/data
            /tmp/zookeeper /datalog    |                         |              | tmp/zookeeper
            /tmp/zookeeper /data       |                         | /tmp/zookeeper | tmp/zookeeper
            /var/lib/zookeeper/log     |                         |              | var/lib/zookeeper/log
            /var/lib/zookeeper/data    | /var/lib/zookeeper/log  |              | var/lib/zookeeper/data
            /var/lib/zookeeper /var/lib/zookeeper/data |         |              | var/lib/zookeeper/data
            /var/lib/zookeeper | /var/lib/zookeeper/data /var/lib/zookeeper/log | | var/lib/zookeeper
            /var/zookeeper /data /datalog /var/lib/zookeeper |   |              | var/zookeeper
            """)
    void aNewServerUsesTheUsersVolume_andTheNextContainerFindsItsData(
            String named, String anonymous, String variable, String expected) throws IOException {
        Mounts mounts = mounts(named, anonymous == null ? "" : anonymous);
        Optional<Path> namedData = Optional.ofNullable(variable).map(path -> root.resolve(path.substring(1)));
        Path folder = root.resolve(expected);

        assertThat(new DataFolders(root, mounts, namedData, Optional.empty()).choose())
                .isEqualTo(new DataFolders.Choice(folder, folder, List.of(), true));
        serveIn(folder);
        assertThat(new DataFolders(root, mounts, Optional.empty(), Optional.empty()).choose())
                .isEqualTo(new DataFolders.Choice(folder, folder, List.of(), false));
    }

    @ParameterizedTest
    @CsvSource({"/data, /var/lib/zookeeper", "/bitnami, /opt/zookeeper-3.4.13/data", "/tmp/zookeeper, /var/zookeeper"})
    void withSeveralVolumes_aNewServerStops(String one, String other) {
        var folders = new DataFolders(root, mounts(one + " " + other, ""), Optional.empty(), Optional.empty());

        assertThatExceptionOfType(MemberFailure.class)
                .isThrownBy(folders::choose)
                .withMessageContainingAll(one, other, "ZOO_DATA_DIR")
                .extracting(MemberFailure::code)
                .isEqualTo(MemberExit.FOREIGN_DISK);
    }

    @Test
    void aServerWithDataStaysWhereItIs_whateverTheOtherVolumesHold() throws IOException {
        Path own = root.resolve("var/lib/zookeeper/data");
        serveIn(own);
        serveIn(root.resolve("tmp/zookeeper"));
        Mounts mounts = mounts("/tmp/zookeeper /var/zookeeper", "");

        assertThat(new DataFolders(root, mounts, Optional.empty(), Optional.empty()).choose())
                .isEqualTo(new DataFolders.Choice(own, own, List.of(root.resolve("tmp/zookeeper")), false));
    }

    /** Its start then reports the loss. */
    @Test
    void aServerThatHasLostItsFiles_doesNotBeginAgainOnAnotherVolume() throws IOException {
        Path own = root.resolve("var/lib/zookeeper/data");
        Files.createFile(Files.createDirectories(own.resolve("arkeeper")).resolve("member.json"));
        var folders = new DataFolders(root, mounts("/tmp/zookeeper", ""), Optional.empty(), Optional.empty());

        assertThat(folders.choose().data()).isEqualTo(own);
    }

    private static void serveIn(Path folder) throws IOException {
        for (String file : List.of("arkeeper/member.json", "version-2/snapshot.0", "version-2/log.1")) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.createFile(folder.resolve(file));
        }
    }

    private Mounts mounts(String named, String anonymous) {
        List<String> users = List.of(named.split(" ", -1));
        return Mounts.parse(
                Stream.of("/data /datalog /var/lib/zookeeper %s %s"
                                .formatted(named, anonymous)
                                .split(" ", -1))
                        .filter(point -> !point.isEmpty())
                        .distinct()
                        .map(point -> line(point, users.contains(point) ? "named" : "anonymous"))
                        .collect(Collectors.joining()),
                root);
    }

    private static String line(String point, String kind) {
        String source = kind.equals("anonymous") ? ANONYMOUS.getFirst() : "/";
        return "36 35 98:0 %s %s rw - %s none rw\n".formatted(source, point, kind.equals("tmpfs") ? kind : "ext4");
    }
}
