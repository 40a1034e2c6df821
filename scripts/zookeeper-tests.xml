<?xml version="1.0" encoding="UTF-8"?>
<!-- Runs ZooKeeper's own tests with the member's classes first on the class path, as in a member: make test-zookeeper. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.arkeeper</groupId>
        <artifactId>arkeeper</artifactId>
        <version>0.7.0</version>
        <relativePath>../pom.xml</relativePath>
    </parent>
    <artifactId>zookeeper-tests</artifactId>
    <dependencies>
        <dependency>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>zookeeper</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>zookeeper</artifactId>
            <version>${version.zookeeper}</version>
            <classifier>tests</classifier>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-handler</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-classes-epoll</artifactId>
        </dependency>
        <dependency>
            <groupId>io.dropwizard.metrics</groupId>
            <artifactId>metrics-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.xerial.snappy</groupId>
            <artifactId>snappy-java</artifactId>
        </dependency>
        <dependency>
            <groupId>commons-cli</groupId>
            <artifactId>commons-cli</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.commons</groupId>
            <artifactId>commons-collections4</artifactId>
            <version>4.6.0</version>
        </dependency>
        <dependency>
            <groupId>org.hamcrest</groupId>
            <artifactId>hamcrest</artifactId>
            <version>3.0</version>
        </dependency>
        <dependency>
            <groupId>org.mockito</groupId>
            <artifactId>mockito-core</artifactId>
            <version>5.25.0</version>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
        </dependency>
    </dependencies>
    <build>
        <directory>${project.basedir}/../.arkeeper-build/zookeeper-tests</directory>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <classesDirectory>${project.basedir}/../server/target/classes</classesDirectory>
                    <additionalClasspathElements>${project.basedir}/../core/target/classes</additionalClasspathElements>
                    <!-- If a server's thread dies, its tests wait for ever. -->
                    <forkedProcessTimeoutInSeconds>600</forkedProcessTimeoutInSeconds>
                    <dependenciesToScan>
                        <dependency>org.apache.zookeeper:*:jar:tests</dependency>
                    </dependenciesToScan>
                    <workingDirectory>${project.build.directory}</workingDirectory>
                    <redirectTestOutputToFile>true</redirectTestOutputToFile>
                    <forkCount>1</forkCount> <!-- two would take the same ports -->
                    <reuseForks>false</reuseForks> <!-- they change system properties -->
                    <systemPropertyVariables>
                        <build.test.dir>${project.build.directory}</build.test.dir>
                        <zookeeper.DigestAuthenticationProvider.superDigest>super:D/InIHSb7yEEbrWz8b9l71RjZJU=</zookeeper.DigestAuthenticationProvider.superDigest>
                        <zookeeper.watchManagerName>io.arkeeper.member.server.watch.CompactWatchManager</zookeeper.watchManagerName>
                    </systemPropertyVariables>
                    <!-- Those of the tree, its snapshots, digests and watches, and of reading records; but none that needs
                         JMockit's agent or files that the jar lacks. -->
                    <test>
                        ACLCountTest, ACLRootTest, BufferSizeTest, CRCTest,
                        CreateTest, CreateContainerTest, CreateTTLTest, DataNodeTest,
                        DataTreeTest, EmptySnapshotTest, FileTxnLogTest, FileTxnSnapLogTest,
                        FuzzySnapshotRelatedTest, GetAllChildrenNumberTest, GetChildren2Test, GetEphemeralsTest,
                        server/InvalidSnapshotTest, LoadFromLogTest, LoadFromLogNoServerTest, MultiOperationTest,
                        MultiOperationRecordTest, MultiResponseTest, NodeHashMapImplTest, NullDataTest,
                        PersistentRecursiveWatcherTest, PrepRequestProcessorTest, ReferenceCountedACLCacheTest, SerializeUtilsTest,
                        SnapStreamTest, SnapshotDigestTest, StatTest, TruncateTest,
                        ZooKeeperQuotaTest, DisconnectedWatcherTest, PersistentWatcherACLTest, PersistentWatcherTest,
                        RemoveWatchesTest, WatchEventWhenAutoResetTest, WatcherFuncTest, test/WatcherTest,
                        <!-- These expect that a server cannot read its own data after jute.maxbuffer was lowered. -->
                        !BufferSizeTest#testStartupFailure*
                    </test>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
