/** The twin test: members and plain servers get the same disturbance, and members must not come out worse. */
package io.arkeeper.systemtest.twin;
