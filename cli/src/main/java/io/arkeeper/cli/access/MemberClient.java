package io.arkeeper.cli.access;

import io.arkeeper.cli.kube.PodProcess;
import io.arkeeper.cli.local.HttpGet;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Reaches the HTTP port and the control port of an ensemble's members, wherever they run. */
public interface MemberClient extends AutoCloseable {

    Duration SHORT = Duration.ofSeconds(5); // a member answers from memory

    /** Every existing or wanted pod, in the order of the ordinals. */
    List<String> pods();

    /** GET from the pod's HTTP port. */
    HttpGet.Answer ask(String pod, String path, Duration timeout);

    /** GET from the pod's control port, which listens on loopback only. */
    HttpGet.Answer askControlPort(String pod, int controlPort, String path, Duration timeout);

    /** POST to the pod's control port. */
    HttpGet.Answer tell(String pod, int controlPort, String path, String body);

    /** Starts a JVM with the member's class path in the pod; the arguments are flags and the main class. */
    PodProcess java(String pod, List<String> arguments) throws IOException;

    /** The user's name, for the member's log. */
    String user();

    /** The options that select the same ensemble in another command, with a leading space. */
    String options();

    @Override
    void close();
}
