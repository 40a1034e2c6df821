/** The names in a backup, which moments it can restore, and what retention deletes. */
package io.arkeeper.core.backup;
