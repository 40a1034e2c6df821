/**
 * PID 1 of the pod: the process that checks that its volume belongs to it, forms or joins the ensemble, runs the
 * embedded ZooKeeper server, answers probes and shuts down cleanly.
 *
 * <p>This package only wires the others, and none of them depends on it. A member's life is in {@code start}, {@code
 * running} and {@code repair}, and its states are in {@code status}.
 */
package io.arkeeper.member;
