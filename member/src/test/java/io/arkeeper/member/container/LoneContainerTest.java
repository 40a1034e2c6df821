package io.arkeeper.member.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.InvalidSettings;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.DiskPaths;
import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.member.storage.VolumeLimit;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a member runs alone, and with which folders. The container's file system is a temporary folder. */
final class LoneContainerTest {

    private final Map<String, String> environment = new HashMap<>();
    private final Set<Integer> takenPorts = new HashSet<>();

    @TempDir
    private Path root;

    private static Stream<String> words(String text) {
        return text == null ? Stream.empty() : Stream.of(text.split(" "));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    /** @param files with {@code V} for {@code version-2} */
    private MemberSettings prepare(String mounts, String files, String variables) throws IOException {
        write(
                "proc/self/mountinfo",
                Stream.concat(
                                Stream.of(
                                        "/ /", "/ /dev/shm", "/%s/_data /var/lib/zookeeper".formatted("0".repeat(64))),
                                words(mounts).map(point -> "/source " + point))
                        .map(mount -> "36 35 98:0 " + mount + " rw - ext4 /dev/root rw\n")
                        .collect(Collectors.joining()));
        for (String file : words(files).toList()) {
            write(file.replace("V", "version-2"), "");
        }
        words(variables).forEach(variable -> environment.put(variable.split("=", 2)[0], variable.split("=", 2)[1]));
        return new LoneContainer(environment, root, port -> !takenPorts.contains(port)).prepare();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ARKEEPER_POD_NAME", "ARKEEPER_NAMESPACE", "ARKEEPER_CONFIG"})
    void withAVariableOfTheChart_itDoesNotRunAlone(String name) throws IOException {
        Files.createDirectories(root.resolve("etc/arkeeper"));

        assertThat(new LoneContainer(Map.of(), root).applies()).isTrue();
        assertThat(new LoneContainer(Map.of(name, ""), root).applies()).isFalse();
    }

    @Test
    void outsideTheImage_itDoesNotRunAlone() {
        assertThat(new LoneContainer(Map.of(), root).applies()).isFalse();
    }

    @Test
    void withTheChartsConfigMap_itDoesNotRunAlone() throws IOException {
        write("etc/arkeeper/member.properties", "");

        assertThat(new LoneContainer(Map.of(), root).applies()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                               |                                          |                          | var/lib/zookeeper/data | var/lib/zookeeper/data
            /data              |                                          |                          | data                   | data
            /data /datalog     |                                          |                          | data                   | datalog
            /data              |                                          | ZOO_DATA_LOG_DIR=/layer  | data                   | data
                               |                                          | ZOO_DATA_DIR=/layer      | var/lib/zookeeper/data | var/lib/zookeeper/data
            /bitnami           |                                          |                          | bitnami/zookeeper/data | bitnami/zookeeper/data
            /z                 |                    | ZOO_DATA_DIR=/z/d/ ZOO_DATA_LOG_DIR=/z/l       | z/d                    | z/l
            /var/lib/zookeeper/data /var/lib/zookeeper/log |              |                          | var/lib/zookeeper/data | var/lib/zookeeper/log
            /data /datalog     | data/V/snapshot.0 datalog/V/log.1        |                          | data                   | datalog
            /data /datalog     | data/V/snapshot.0 data/V/log.1           |                          | data                   | data
            /data /datalog     | data/V/other datalog/V/log.1             |                          | data                   | datalog
            /data /z           | data/V/snapshot.0 data/V/log.1           | ZOO_DATA_DIR=/z          | data                   | data
            /data              | data/V/snapshot.0 data/V/log.1 data/copy/V/log.1 |                  | data                   | data
            /data /bitnami     | bitnami/zookeeper/data/V/snapshot.0 bitnami/zookeeper/data/V/log.1 | | bitnami/zookeeper/data | bitnami/zookeeper/data
                               | var/lib/zookeeper/data/V/snapshot.0 var/lib/zookeeper/log/V/log.1  | | var/lib/zookeeper/data | var/lib/zookeeper/log
            """)
    void itUsesTheDataWhereTheyAre_orElseAVolume(
            String mounts, String files, String variables, String data, String logs) throws IOException {
        MemberSettings settings = prepare(mounts, files, variables);

        DiskPaths paths = new DiskPaths(settings.data(), settings.txnLog(), settings.isAlone(), VolumeLimit.NONE);
        assertThat(paths.dataDir()).isEqualTo(root.resolve(data));
        assertThat(paths.logDir()).isEqualTo(root.resolve(logs)).isDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /data          | data/V/snapshot.0 var/lib/zookeeper/data/V/snapshot.0 | both hold snapshot.*
            /data /datalog | data/V/snapshot.0 data/V/log.1 datalog/V/log.5        | both hold log.*
            /data          | data/V/snapshot.0 var/lib/zookeeper/log/V/log.1       | which no image uses together
            /datalog       | datalog/V/log.1                                       | their snapshots are missing
            /opt/zk        | opt/zk/data/V/snapshot.0 opt/zk/data/V/log.1          | no image looks there
            /data          | data/data/V/snapshot.0 data/data/V/log.1              | no image looks there
            /data /logs    | data/V/snapshot.0 logs/V/log.1                        | no image looks there
                           | var/lib/zookeeper/member.json                         | must not serve alone
            """)
    void whereItWouldHaveToGuess_itStopsAndWritesNothing(String mounts, String files, String reason)
            throws IOException {
        assertThatThrownBy(() -> prepare(mounts, files, null))
                .isInstanceOf(MemberFailure.class)
                .hasMessageContaining(reason);
        try (Stream<Path> all = Files.walk(root)) {
            assertThat(all).noneMatch(path -> path.endsWith(DatabaseLocator.OWN_FOLDER));
        }
    }

    @Test
    void itsHttpPortGivesWayToAnotherProgram_unlessTheUserChoseIt() throws IOException {
        int usual = prepare(null, null, null).topology().ports().http();
        takenPorts.add(usual);

        assertThat(prepare(null, null, "ZOO_ADMIN_SERVER_PORT_NUMBER=0")
                        .topology()
                        .ports()
                        .http())
                .isGreaterThan(usual);
        assertThat(prepare(null, null, "ZOO_ADMIN_SERVER_PORT_NUMBER=" + usual)
                        .topology()
                        .ports()
                        .http())
                .isEqualTo(usual);
    }

    @Test
    void emptyMountPointsOfConfluentsImage_areToldFromThisImagesFolders() throws IOException {
        DataFolders folders = new DataFolders(root, Mounts.parse("", root), Optional.empty(), Optional.empty());
        assertThat(folders.hasFormerMountPoints()).isFalse();

        Path logs = Files.createDirectories(root.resolve("var/lib/zookeeper/log"));
        assertThat(folders.hasFormerMountPoints()).isTrue();

        Files.setAttribute(logs, "unix:mode", Integer.parseInt("1777", 8));
        assertThat(folders.hasFormerMountPoints()).isFalse();
    }

    @Test
    void aMountedZooCfgIsRead() throws IOException {
        write("conf/zoo.cfg", "# a comment\r\nclientPort = 2182\r\ndataDir=/z\r\nserver.1=localhost:2888:3888\r\n");

        MemberSettings settings = prepare("/z", null, null);

        assertThat(settings.topology().ports().client()).isEqualTo(2182);
        assertThat(settings.data()).isEqualTo(root.resolve("z/arkeeper"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,true", "UTF-8,false", "GBK,false"})
    void aZooCfgFromWindowsKeepsItsKeys(Charset charset, boolean marked) throws IOException {
        Path file = Files.createDirectory(root.resolve("conf")).resolve("zoo.cfg");
        Files.writeString(file, (marked ? "\uFEFF" : "") + "clientPort=2182\r\n# 端口\r\n", charset);

        assertThat(prepare(null, null, null).topology().ports().client()).isEqualTo(2182);
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE,true", "UTF-16BE,true", "UTF-16LE,false"})
    void aZooCfgInUtf16IsRefusedWithTheCause(Charset charset, boolean marked) throws IOException {
        Path file = Files.createDirectory(root.resolve("conf")).resolve("zoo.cfg");
        Files.writeString(file, (marked ? "\uFEFF" : "") + "clientPort=2182\r\n", charset);

        assertThatExceptionOfType(InvalidSettings.class)
                .isThrownBy(() -> prepare(null, null, null))
                .withMessage("%s has zero bytes, as UTF-16 has; save it as UTF-8", file);
    }

    @Test
    void allProblemsComeAtOnce_withTheNamesOfTheVariables() {
        assertThatExceptionOfType(InvalidSettings.class)
                .isThrownBy(() -> prepare(null, null, "ZOO_TICK_TIME=2s ZOO_ENABLE_AUTH=yes"))
                .extracting(InvalidSettings::problems)
                .asString()
                .contains("ZOO_ENABLE_AUTH asks for", "ZOO_TICK_TIME is '2s', expected a whole number");
    }

    @Test
    void aNumberWithWhichZooKeeperCannotRun_isRefusedByItsVariable() {
        assertThatExceptionOfType(InvalidSettings.class)
                .isThrownBy(() -> prepare(null, null, "ZOO_CFG_snapSizeLimitInKb=0"))
                .withMessage("ZOO_CFG_snapSizeLimitInKb is '0', expected a size other than 0; use -1 for no limit");
    }

    @Test
    void aServiceThatIsNamedArkeeper_isNoUnknownVariable() throws IOException {
        assertThat(prepare(null, null, "ARKEEPER_PORT=tcp://10.96.0.7:2181 ARKEEPER_SERVICE_HOST=10.96.0.7")
                        .isAlone())
                .isTrue();
    }

    @Test
    void itsOwnPortsGiveWayToTheUsersAndToOtherPrograms() throws IOException {
        int usual = prepare(null, null, null).topology().ports().quorum();
        takenPorts.add(usual);

        MemberSettings settings = prepare(null, null, "ZOO_ADMIN_SERVER_PORT_NUMBER=8081");

        assertThat(settings.topology().ports().quorum()).isGreaterThan(usual);
        assertThat(settings.topology().ports().control()).isGreaterThan(8081);
    }

    @Test
    void theVariablesOfARecoveryAreKnown() throws IOException {
        assertThat(prepare(null, null, "ARKEEPER_ACCEPT_LOSS=0x1 ARKEEPER_SKIP_TRANSACTIONS=0x2")
                        .isAlone())
                .isTrue();
    }

    @Test
    void aPortIsTakenWhileAnotherProgramListensOnIt() throws IOException {
        int port;
        try (ServerSocket other = new ServerSocket(0)) {
            port = other.getLocalPort();
            assertThat(LoneContainer.canBind(port)).isFalse();
        }
        assertThat(LoneContainer.canBind(port)).isTrue();
    }
}
