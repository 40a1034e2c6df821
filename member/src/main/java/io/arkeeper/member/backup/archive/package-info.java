/** Format 1 of a backup, as {@code docs/backup.md} describes it. */
package io.arkeeper.member.backup.archive;
