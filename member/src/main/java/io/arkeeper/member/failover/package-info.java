/** What a leader and its learners exchange to notice silence, and to know how long connections may be held. */
package io.arkeeper.member.failover;
