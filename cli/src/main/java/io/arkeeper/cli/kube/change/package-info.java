/** What an upgrade, a restart or a new size would change, whether that is safe, and whether it worked. */
package io.arkeeper.cli.kube.change;
