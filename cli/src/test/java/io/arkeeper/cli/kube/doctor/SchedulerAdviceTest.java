package io.arkeeper.cli.kube.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sentences as schedulers of Kubernetes 1.27 to 1.36 make them. */
final class SchedulerAdviceTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            1 node(s) were unschedulable, 2 node(s) didn't match pod anti-affinity rules         | there are fewer usable nodes
            3 node(s) didn't satisfy existing pods anti-affinity rules                           | pods on the free nodes have a required
            1 node(s) had untolerated taint {a: b}, 2 Insufficient memory                        | no node has enough free memory
            3 node(s) had volume node affinity conflict                                          | its volume belongs to a node or zone
            3 node(s) didn't match PersistentVolume's node affinity                              | its volume belongs to a node or zone
            3 node(s) didn't match Pod's node affinity/selector                                  | no node that is free has the labels
            3 node(s) didn't match pod topology spread constraints                               | the zones would be unequal
            3 node(s) had untolerated taint {dedicated: db}                                      | every other node has a taint
            3 Too many pods                                                                      | the nodes have reached their limit of pods
            3 node(s) had something new                                                          | fix what the scheduler reports there
            3 node(s) had something new. preemption: 0/3 nodes are available: 3 Insufficient cpu | fix what the scheduler reports there
            """)
    void saysWhatToDo(String reasons, String advice) {
        assertThat(SchedulerAdvice.on("0/3 nodes are available: " + reasons + ".", true))
                .startsWith(advice);
    }

    @Test
    void aVolumeIsReplacedOnlyWhileTheOthersServe() {
        String message = "0/3 nodes are available: 3 node(s) had volume node affinity conflict.";

        assertThat(SchedulerAdvice.on(message, true)).contains("member replace");
        assertThat(SchedulerAdvice.on(message, false)).endsWith("bring that node back");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", 2 node(s) didn't match pod anti-affinity rules"})
    void aNodeWithoutItsZone_needsTheLabel(String otherNodes) {
        assertThat(SchedulerAdvice.on(
                        "0/3 nodes are available: 1 node(s) didn't match pod topology spread constraints"
                                + " (missing required label)" + otherNodes + ".",
                        true))
                .contains("kubectl label node NODE topology.kubernetes.io/zone=ZONE");
    }
}
