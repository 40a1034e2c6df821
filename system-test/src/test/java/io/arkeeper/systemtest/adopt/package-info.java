/** {@code arkeeper adopt}: its tests, and the plain servers and clients that its benchmark shares with them. */
package io.arkeeper.systemtest.adopt;
