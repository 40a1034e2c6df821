/** The state of an ensemble at one moment, and what follows from it for its pods and its status. */
package io.arkeeper.cli.kube.state;
