/** Connects to an API server as kubectl does: kubeconfig files, login programs, proxies and errors. */
package io.arkeeper.cli.kube.client;
