/** Common clients, and the kinds of sessions and znodes that they use. */
package io.arkeeper.systemtest.clients;
