/**
 * The state of a member, and what probes and metrics derive from it. A new state is a constant of {@link io.arkeeper.member.status.MemberState}. The packages {@code start}, {@code running} and {@code repair} enter the states; this package decides nothing about them.
 */
package io.arkeeper.member.status;
