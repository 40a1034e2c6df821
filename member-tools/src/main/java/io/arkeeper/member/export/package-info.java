/** The program that turns a copy of a database on a member's volume into a backup. */
package io.arkeeper.member.export;
