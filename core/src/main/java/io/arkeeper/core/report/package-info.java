/**
 * The JSON that members answer with, for the member that writes it and for the peers and commands that read it. Fields
 * are added, never renamed or removed, because members and commands of different versions meet during an upgrade.
 */
package io.arkeeper.core.report;
