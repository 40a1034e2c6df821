package io.arkeeper.systemtest.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arkeeper.core.MemberId;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real packets arrive, except over links that are cut. */
final class NamespaceNetworkST {

    private static final Duration TIMEOUT = Duration.ofSeconds(1); // a packet takes microseconds

    /** Answers each line with one byte, and prints the line's number. It ends if a stall blocks both directions. */
    private static final String COUNTING_SERVER = """
            alarm 20; $| = 1;
            $client = IO::Socket::INET->new(LocalPort => 2181, Listen => 1)->accept;
            while (<$client>) { print $client "."; print "$.\\n" }
            """;

    private NamespaceNetwork network;

    @BeforeEach
    void plugIn() {
        try {
            network = NamespaceNetwork.of(3);
        } catch (NetworkUnavailable e) {
            System.out.println("SKIPPED: " + e.getMessage());
            abort(e.getMessage());
        }
    }

    @AfterEach
    void unplug() {
        if (network != null) {
            network.close();
            assertThat(namespaces()).isEmpty();
        }
    }

    private static List<String> namespaces() {
        return Tools.run("", List.of("ip", "netns", "list"))
                .output()
                .lines()
                .filter(line -> line.startsWith(
                        "arkeeper-soak-%d-".formatted(ProcessHandle.current().pid())))
                .toList();
    }

    /** The members whose packets arrive at this one, e.g. {@code [0, 2]}. */
    private List<Integer> heardBy(int listener) {
        List<Integer> heard = new ArrayList<>();
        for (int speaker = 0; speaker < 3; speaker++) {
            if (speaker != listener && arrives(speaker, listener)) {
                heard.add(speaker);
            }
        }
        return heard;
    }

    /** Counts packets at the receiver, because a response would need the other direction too. */
    private boolean arrives(int speaker, int listener) {
        long before = packets(listener);
        String send = "for i in 1 2 3 4 5; do echo . > /dev/udp/%s/9; done"
                .formatted(network.address(MemberId.ofOrdinal(listener)));
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (packets(listener) == before && System.nanoTime() < deadline) {
            Tools.run("", in(speaker, "bash", "-c", send));
        }
        return packets(listener) > before;
    }

    /** The number of packets that arrived for a port without a listener. */
    private long packets(int listener) {
        List<String> udp = Tools.require("", in(listener, "cat", "/proc/net/snmp"))
                .lines()
                .filter(line -> line.startsWith("Udp:"))
                .toList();
        int column = List.of(udp.get(0).split(" ")).indexOf("NoPorts");
        return Long.parseLong(udp.get(1).split(" ")[column]);
    }

    private List<String> in(int member, String... command) {
        List<String> whole = new ArrayList<>(network.enter(MemberId.ofOrdinal(member)));
        whole.addAll(List.of(command));
        return whole;
    }

    @Test
    void packetsArriveExceptWhileTheirLinkIsCut() {
        assertThat(heardBy(0)).containsExactly(1, 2);

        network.cut(Set.of(new Link(1, 0)));
        assertThat(heardBy(0)).containsExactly(2);
        assertThat(heardBy(1)).as("the other way is open").containsExactly(0, 2);

        network.cut(Link.split(Set.of(2), 3));
        assertThat(heardBy(2)).isEmpty();
        assertThat(heardBy(0)).isEmpty();
        assertThat(heardBy(1)).containsExactly(0);

        network.restore();
        assertThat(heardBy(0)).containsExactly(1, 2);
        assertThat(heardBy(2)).containsExactly(0, 1);
    }

    @Test
    void aStallWithholdsOneDirectionUntilItEnds() throws IOException {
        MemberId id = MemberId.ofOrdinal(0);
        List<String> command = in(0, "perl", "-MIO::Socket::INET", "-e", COUNTING_SERVER);
        Process server = new ProcessBuilder(command).start();
        try (Socket client = await().ignoreExceptions().until(() -> new Socket(network.address(id), 2181), _ -> true)) {
            BufferedReader received = server.inputReader(UTF_8);
            network.stallToClients(0);
            for (int line = 1; line <= 100; line++) { // far more than TCP sends without an acknowledgement
                client.getOutputStream().write(("x".repeat(10_000) + "\n").getBytes(UTF_8));
                assertThat(received.readLine()).isEqualTo(Integer.toString(line));
            }
            assertThat(client.getInputStream().available()).isZero();

            network.restore();
            await().until(() -> client.getInputStream().available() == 100);
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void aMemberWithANewAddressIsStillCutOff() {
        network.cut(Set.of(new Link(1, 0)));
        network.move(MemberId.ofOrdinal(1), network.address(1, 7));

        assertThat(heardBy(0)).containsExactly(2);
        network.restore();
        assertThat(arrives(1, 0)).isTrue();
    }

    @Test
    void whatASlowMemberSendsComesLater() {
        if (network.slowness().isEmpty()) {
            abort("this kernel cannot make links slow");
        }
        network.slowDown(1);
        List<String> show = in(1, "tc", "qdisc", "show", "dev", "eth0");
        String discipline = network.slowness().orElseThrow().discipline().getFirst();

        assertThat(Tools.require("", show)).contains(discipline);
        network.restore();
        assertThat(Tools.require("", show)).doesNotContain(discipline);
    }
}
