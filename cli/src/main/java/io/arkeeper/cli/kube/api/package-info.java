/** The API server as the rest of the command sees it: requests, paths, permissions and failures. */
package io.arkeeper.cli.kube.api;
