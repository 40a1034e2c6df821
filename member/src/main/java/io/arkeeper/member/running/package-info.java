/**
 * What exists only while the server runs: the watches of server and volume, the backup, and leaving the ensemble at a stop. A new task beside the server is a class here.
 */
package io.arkeeper.member.running;
