/** Plain ZooKeeper servers, clients and the command, for tests and the benchmark of {@code arkeeper adopt}. */
package io.arkeeper.systemtest.adopt;
