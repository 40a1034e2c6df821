/** Ensembles and volumes that move in. */
package io.arkeeper.systemtest.kube.adopt;
