/** A real cluster with kubectl and Helm, for the tests in the packages below. {@code make test-cluster} runs them. */
package io.arkeeper.systemtest.kube;
