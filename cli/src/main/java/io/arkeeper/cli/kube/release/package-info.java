/** A Helm release in the cluster: its revisions, its rendered objects, and edits that Helm did not make. */
package io.arkeeper.cli.kube.release;
