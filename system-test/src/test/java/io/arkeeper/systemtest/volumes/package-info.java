/** Volumes that are older than the ensemble or belong to another one, and the recovery from them. */
package io.arkeeper.systemtest.volumes;
