package io.arkeeper.cli.local;

import io.arkeeper.core.MemberId;
import java.util.List;

/** The addresses of the pods of an ensemble, and how to start a process that can use its address. */
public interface PodNetwork {

    /** The address of a pod. */
    String address(MemberId id);

    /**
     * The start of a pod's command line that runs the process in the network of its address; empty if none is needed.
     */
    List<String> enter(MemberId id);
}
