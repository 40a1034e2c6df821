/** Forming, scaling and observers. */
package io.arkeeper.systemtest.membership;
