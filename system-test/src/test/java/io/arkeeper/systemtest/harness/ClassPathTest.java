package io.arkeeper.systemtest.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.server.EmbeddedServer;
import java.net.URL;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.NodeHashMapImpl;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** These tests read members' volumes in their own JVM, which must then have the same classes as a member. */
final class ClassPathTest {

    @ParameterizedTest
    @ValueSource(classes = {BinaryInputArchive.class, DataNode.class, NodeHashMapImpl.class})
    void theServersClassPrecedesZooKeepers(Class<?> replaced) {
        assertThat(source(replaced)).isEqualTo(source(EmbeddedServer.class));
    }

    private static URL source(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
