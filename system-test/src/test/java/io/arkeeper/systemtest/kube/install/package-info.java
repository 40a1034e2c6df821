/** The ways to install a release, by the pages of the manual. */
package io.arkeeper.systemtest.kube.install;
