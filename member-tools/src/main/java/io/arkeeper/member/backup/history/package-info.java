/** Follows one path through the snapshots and the log of a backup, without building the tree. */
package io.arkeeper.member.backup.history;
