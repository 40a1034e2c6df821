/** The command beside kubectl, with many kubeconfigs. */
package io.arkeeper.systemtest.kube.kubeconfig;
