/**
 * The znodes as members describe them below {@code /data}. An answer leaves out the {@code path} that its request has.
 */
package io.arkeeper.core.data;
