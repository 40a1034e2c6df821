/** Elections, terms and the leader's copy, while members die, pause or fall silent. */
package io.arkeeper.systemtest.replication;
