/**
 * Objects of other owners that select or repel the members, and pods of other owners that the ensemble's objects select.
 * {@link io.arkeeper.cli.kube.overlap.NeighbourReader} reads, {@link io.arkeeper.cli.kube.overlap.Overlaps} decides.
 */
package io.arkeeper.cli.kube.overlap;
