/** Nodes, pods and volumes that fail while clients write. */
package io.arkeeper.systemtest.kube.faults;
