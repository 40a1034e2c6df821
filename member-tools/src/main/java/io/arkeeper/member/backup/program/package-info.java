/** The program beside a member that lists, verifies and replays backups for the command. */
package io.arkeeper.member.backup.program;
