/** Damaged files and differing data: what members repair, and what the command says about the rest. */
package io.arkeeper.systemtest.healing;
