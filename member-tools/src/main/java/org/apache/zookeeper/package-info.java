/** A replacement for ZooKeeper's command line that needs a package-private class. */
package org.apache.zookeeper;
