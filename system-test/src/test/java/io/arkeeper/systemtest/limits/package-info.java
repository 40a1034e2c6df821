/** What clients see at the limits of heap, volume and request size. */
package io.arkeeper.systemtest.limits;
