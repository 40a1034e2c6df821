/** The local commands of the README. */
package io.arkeeper.systemtest.local;
