/** Decisions of {@code arkeeper adopt}: new members follow a running ensemble, and then continue without it. */
package io.arkeeper.core.adopt;
