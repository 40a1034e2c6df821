/** Format 1 of a backup, as {@code docs/design/recovery.md} describes it. */
package io.arkeeper.member.backup.archive;
