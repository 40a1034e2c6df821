/** What a running member does for its backup: it archives, takes snapshots, applies retention and verifies. */
package io.arkeeper.member.backup;
