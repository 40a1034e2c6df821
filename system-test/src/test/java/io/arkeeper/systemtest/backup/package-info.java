/** Backups, restores and {@code history}. */
package io.arkeeper.systemtest.backup;
