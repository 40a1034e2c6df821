package io.arkeeper.member.membership;

import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;

/** The {@code Ready} condition of the members' pods, by which Services choose their pods. */
public interface PodReadiness {

    /**
     * A pod as Kubernetes has it.
     *
     * @param version changes with each change of the pod, and when another pod takes its name
     */
    record Pod(String name, String version, Set<InetAddress> addresses, boolean isReady) {}

    /** Kubernetes did not answer, or refused. The message says why, and is the same for the same reason. */
    final class Failure extends Exception {
        private static final long serialVersionUID = 1;

        public Failure(String message) {
            super(message);
        }
    }

    /** Empty if there is no such pod. */
    Optional<Pod> read(String name) throws Failure;

    /** Returns false, and changes nothing, if the pod has changed since it was read. */
    boolean markNotReady(Pod pod, String message) throws Failure;
}
