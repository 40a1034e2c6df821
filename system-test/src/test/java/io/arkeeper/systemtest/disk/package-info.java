/** Disks that are slow, full, failing or hanging, and volumes that come back empty. */
package io.arkeeper.systemtest.disk;
