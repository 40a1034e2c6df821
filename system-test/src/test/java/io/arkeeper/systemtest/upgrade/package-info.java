/** The rolling upgrade from the last release and back, and volumes that earlier releases wrote. */
package io.arkeeper.systemtest.upgrade;
