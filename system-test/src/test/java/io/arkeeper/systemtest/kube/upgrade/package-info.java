/** Changes of a running release: upgrades, scaling, rollbacks, and those that are refused or interrupted. */
package io.arkeeper.systemtest.kube.upgrade;
