/** The work on a running release: backups, investigation, storage and applications. */
package io.arkeeper.systemtest.kube.operation;
