/** Measures the silence between a leader and its followers, and what they send so that there is none. */
package io.arkeeper.member.failover;
