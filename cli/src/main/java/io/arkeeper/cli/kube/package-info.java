/**
 * Ensembles in a Kubernetes cluster. Decisions are pure code on a {@link io.arkeeper.cli.kube.state.EnsembleSnapshot};
 * only {@link io.arkeeper.cli.kube.api.Cluster} and its one implementation talk to an API server.
 */
package io.arkeeper.cli.kube;
