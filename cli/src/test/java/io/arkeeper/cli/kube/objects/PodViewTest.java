package io.arkeeper.cli.kube.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.objects.PodView.Ended;
import io.arkeeper.cli.kube.objects.PodView.Waiting;
import io.arkeeper.core.json.Tree;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The member's container is distinguished from the others in its pod. */
final class PodViewTest {

    private static PodView pod(String status) {
        Tree read = Tree.of("pod", new Load(LoadSettings.builder().build()).loadFromString("""
                metadata: {name: myzk-zookeeper-0}
                status:
                """ + status.indent(2)));
        return PodView.of(read);
    }

    @Test
    void aSidecarThatComesFirstByNameHidesNothing() {
        PodView pod = pod("""
                containerStatuses:
                - name: istio-proxy
                  ready: true
                  restartCount: 0
                  state: {running: {startedAt: "2026-11-23T12:00:00Z"}}
                - name: zookeeper
                  ready: false
                  restartCount: 7
                  state: {waiting: {reason: CrashLoopBackOff, message: back-off 5m0s}}
                  lastState: {terminated: {exitCode: 137, reason: OOMKilled}}
                """);

        assertThat(pod.waiting()).hasValue(new Waiting("CrashLoopBackOff", "back-off 5m0s"));
        assertThat(pod.restarts()).isEqualTo(7);
        assertThat(pod.last()).hasValue(new Ended(137, "OOMKilled", Optional.empty()));
        assertThat(pod.runs()).isFalse();
    }

    @Test
    void aNativeSidecarThatCannotStartIsNamed() {
        PodView pod = pod("""
                initContainerStatuses:
                - name: istio-validation
                  state: {terminated: {exitCode: 0}}
                - name: istio-proxy
                  state: {waiting: {reason: ImagePullBackOff, message: not found}}
                containerStatuses:
                - name: zookeeper
                  state: {waiting: {reason: PodInitializing}}
                """);

        assertThat(pod.waiting()).hasValue(new Waiting("init container istio-proxy", "ImagePullBackOff: not found"));
    }

    @Test
    void whatHoldsAPodBackWhoseMemberIsReady() {
        String unready = "containers with unready status: [istio-proxy]";
        String status = """
                conditions: [{type: Ready, status: "False", message: "%s"}]
                containerStatuses:
                - {name: istio-proxy, ready: false}
                - {name: zookeeper, ready: %s}
                """;

        assertThat(pod(status.formatted(unready, true)).held()).hasValue(unready);
        assertThat(pod(status.formatted(unready, false)).held()).isEmpty();
    }

    @Test
    void theLatestExitOfAContainerIsReported() {
        assertThat(pod("""
                containerStatuses:
                - name: zookeeper
                  state: {terminated: {exitCode: 3, reason: Error}}
                  lastState: {terminated: {exitCode: 137, reason: OOMKilled}}
                """).last()).hasValue(new Ended(3, "Error", Optional.empty()));
    }

    @Test
    void aPodWithoutAStatusFromItsNode() {
        PodView pod = pod("{}");

        assertThat(pod.waiting()).isEmpty();
        assertThat(pod.hasRun()).isFalse();
    }
}
