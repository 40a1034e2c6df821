/** Sends the same random requests to plain ZooKeeper and to members, and compares answers and events. */
package io.arkeeper.systemtest.differential;
