/** Decides which volumes of a stopped ensemble the new members get. */
package io.arkeeper.core.volumes;
